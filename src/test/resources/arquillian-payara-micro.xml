<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <!-- Payara reports the machine's network address, on which it does not listen -->
  <defaultProtocol type="Servlet 5.0"><property name="host">localhost</property></defaultProtocol>
  <container qualifier="payara" default="true">
    <configuration>
      <property name="microJar">${test.server.home}/payara-micro.jar</property>
      <property name="cmdOptions">-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dlockstep.pool.max=32 -Dlockstep.encryption-key=00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff -Djava.io.tmpdir=${test.server.home}</property>
      <property name="extraMicroOptions">--nohazelcast --disablephonehome --contextroot / --port ${test.http.port} --addlibs ${test.payara.libraries} --prebootcommandfile ${test.build.directory}/server-config/payara/micro.asadmin --postbootcommandfile ${test.build.directory}/server-config/payara/database.asadmin --logproperties ${test.build.directory}/server-config/payara/logging.properties</property>
      <property name="randomHttpPort">false</property>
      <property name="autoBindHttp">false</property>
      <property name="startupTimeoutInSeconds">600</property>
      <property name="outputToConsole">true</property>
    </configuration>
  </container>
</arquillian>
