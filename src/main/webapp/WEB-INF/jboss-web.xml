<?xml version="1.0" encoding="UTF-8"?>
<jboss-web xmlns="http://www.jboss.com/xml/ns/javaee" version="7.2">
  <!-- server-config/lockstep.cli creates what this names -->
  <server-instance>lockstep</server-instance>
  <virtual-host>lockstep</virtual-host>
  <!-- unlike the server's configuration, a descriptor must name the environment variable -->
  <context-root>${lockstep.context-root,env.LOCKSTEP_CONTEXT_ROOT:/}</context-root>
  <resource-ref>
    <res-ref-name>jdbc/lockstep</res-ref-name>
    <jndi-name>java:/jdbc/lockstep</jndi-name>
  </resource-ref>
</jboss-web>
