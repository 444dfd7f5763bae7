<?xml version="1.0" encoding="UTF-8"?>
<!-- bin/install-into-wildfly runs this module on those of the WildFly that it installs into. It is not copied there. -->
<module xmlns="urn:jboss:module:1.9" name="dev.lockstep.install">
  <main-class name="dev.lockstep.install.Installer"/>
  <resources>
    <resource-root path="../../../../../modules/dev/lockstep/jms/main/lockstep-wildfly.jar"/>
    <resource-root path="../../../../../modules/dev/lockstep/postgresql/main/postgresql.jar"/>
  </resources>
  <dependencies>
    <module name="java.logging"/>
    <module name="java.xml"/>
    <!-- for PostgreSQL's driver -->
    <module name="java.sql"/><module name="java.naming"/><module name="java.management"/>
    <module name="java.security.sasl"/><module name="java.security.jgss"/><module name="jdk.net"/>
    <!-- optional so that the installer can refuse an old WildFly in its own words -->
    <module name="io.smallrye.jandex" optional="true"/>
    <module name="org.jboss.as.cli"/>
    <module name="org.jboss.as.controller-client"/>
    <module name="org.jboss.dmr"/>
    <module name="org.jboss.logmanager" services="import"/>
  </dependencies>
</module>
