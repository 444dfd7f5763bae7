<?xml version="1.0" encoding="UTF-8"?>
<!-- for the applications in the tests of the Spring starter -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%date %level [%thread] %logger{0} {%mdc} %message%n%exception{3}</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
