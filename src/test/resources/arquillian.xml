<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <defaultProtocol type="Servlet 5.0"/>
  <container qualifier="wildfly" default="true">
    <configuration>
      <property name="jbossHome">${test.server.home}</property>
      <!-- a base of its own: the provisioned server stays as it is -->
      <property name="cleanServerBaseDir">${test.server.base}</property>
      <!-- as much memory as the run command gives, without the compiler that pays only for a server that runs for long -->
      <property name="javaVmArguments">-Xms768m -Xmx1g ${test.server.options} -Djdk.httpclient.keepalive.timeout=30 -Ddeployment-scan.enabled=false -Dlockstep.metrics.interval-s=1 -Dlockstep.metrics.max-load-percent=5 -Dlockstep.lanes=4 -Dlockstep.accepted-data-sources=java:app/jdbc/copies -Dlockstep.encryption-key=00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff</property>
      <!-- names the port of the applications -->
      <property name="socketBindingName">lockstep</property>
      <property name="managementPort">${test.management.port}</property>
      <property name="startupTimeoutInSeconds">300</property>
      <property name="allowConnectingToRunningServer">false</property>
    </configuration>
  </container>
</arquillian>
