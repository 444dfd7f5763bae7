<?xml version="1.0" encoding="UTF-8"?>
<module xmlns="urn:jboss:module:1.9" name="dev.lockstep.host">
  <resources>
    <resource-root path="lockstep-wildfly.jar"/>
    <resource-root path="services"/>
  </resources>
  <dependencies>
    <module name="java.logging"/>
    <module name="java.naming"/>
    <module name="java.sql"/>
    <module name="java.xml"/>
    <module name="io.smallrye.jandex"/>
    <module name="io.undertow.core"/>
    <module name="io.undertow.servlet"/>
    <module name="jakarta.servlet.api"/>
    <module name="org.jboss.as.controller"/>
    <module name="org.jboss.as.ee"/>
    <module name="org.jboss.as.jpa"/>
    <module name="org.jboss.as.jpa.spi"/>
    <module name="org.jboss.as.naming"/>
    <module name="org.jboss.as.server"/>
    <module name="org.jboss.as.web-common"/>
    <module name="org.jboss.dmr"/>
    <module name="org.jboss.ironjacamar.jdbcadapters"/>
    <module name="org.jboss.metadata.common"/>
    <module name="org.jboss.metadata.ear"/>
    <module name="org.jboss.metadata.web"/>
    <module name="org.jboss.modules"/>
    <module name="org.jboss.msc"/>
    <module name="org.jboss.staxmapper"/>
    <module name="org.jboss.vfs"/>
    <module name="org.jboss.xnio"/>
    <module name="org.wildfly.extension.undertow"/>
  </dependencies>
</module>
