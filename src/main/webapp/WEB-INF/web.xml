<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd"
         version="6.0">
  <display-name>Lockstep</display-name>
  <context-param>
    <param-name>resteasy.preferJacksonOverJsonB</param-name><param-value>true</param-value>
  </context-param>
  <!-- Nothing here uses the server's defaults, which belong to its other applications: they may have another database and long tasks. -->
  <resource-ref>
    <res-ref-name>jdbc/lockstep</res-ref-name><res-type>javax.sql.DataSource</res-type><res-auth>Container</res-auth>
  </resource-ref>
  <!-- For applications: the servers have no spelling in common for the name above. -->
  <resource-ref>
    <res-ref-name>java:global/jdbc/lockstep</res-ref-name><res-type>javax.sql.DataSource</res-type><res-auth>Container</res-auth>
    <lookup-name>jdbc/lockstep</lookup-name>
  </resource-ref>
  <managed-executor>
    <name>java:module/concurrent/lockstep</name>
  </managed-executor>
</web-app>
