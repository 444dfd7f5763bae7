<?xml version="1.0" encoding="UTF-8"?>
<jboss-web>
  <!-- for WildFly, a relative lookup in @Resource is below java:comp/env -->
  <resource-env-ref>
    <resource-env-ref-name>jms/habits/inbox</resource-env-ref-name>
    <resource-env-ref-type>jakarta.jms.Queue</resource-env-ref-type>
    <jndi-name>java:/jms/habits/inbox</jndi-name>
  </resource-env-ref>
</jboss-web>
