<?xml version="1.0" encoding="UTF-8"?>
<!-- Each profile of pom.xml chooses the container of its name. -->
<arquillian xmlns="http://jboss.org/schema/arquillian">
  <defaultProtocol type="Servlet 5.0"/>
  <!-- TestServer starts it, and sets its managementPort -->
  <container qualifier="test-server" default="true">
    <configuration>
      <property name="allowConnectingToRunningServer">true</property>
      <property name="socketBindingName">lockstep</property>
    </configuration>
  </container>
  <container qualifier="running">
    <configuration>
      <property name="allowConnectingToRunningServer">true</property>
      <property name="socketBindingName">lockstep</property>
      <property name="managementPort">${wildfly.port:9990}</property>
    </configuration>
  </container>
  <container qualifier="wildfly">
    <configuration>
      <property name="allowConnectingToRunningServer">true</property>
      <property name="managementPort">${wildfly.port:9990}</property>
    </configuration>
  </container>
  <container qualifier="payara">
    <configuration>
      <property name="adminPort">${payara.admin.port:4848}</property>
      <property name="httpPort">${payara.port:8080}</property>
    </configuration>
  </container>
</arquillian>
