<?xml version="1.0" encoding="UTF-8"?>
<module xmlns="urn:jboss:module:1.9" name="dev.lockstep.jms">
  <resources>
    <resource-root path="lockstep-wildfly.jar"/>
    <resource-root path="services"/>
  </resources>
  <dependencies>
    <module name="java.management"/>
    <module name="java.naming"/>
    <module name="java.xml"/>
    <module name="io.smallrye.jandex"/>
    <module name="jakarta.jms.api"/>
    <module name="org.jboss.as.controller"/>
    <module name="org.jboss.as.controller-client"/>
    <module name="org.jboss.as.ee"/>
    <module name="org.jboss.as.ejb3"/>
    <module name="org.jboss.as.naming"/>
    <module name="org.jboss.as.server"/>
    <module name="org.jboss.dmr"/>
    <module name="org.jboss.msc"/>
    <module name="org.jboss.staxmapper"/>
    <module name="org.wildfly.extension.messaging-activemq"/>
  </dependencies>
</module>
