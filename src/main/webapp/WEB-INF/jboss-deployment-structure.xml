<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <deployment>
    <exclude-subsystems>
      <!-- it would put the server's Micrometer before Lockstep's own, which fails the deployment on WildFly Preview -->
      <subsystem name="micrometer"/>
    </exclude-subsystems>
    <exclusions>
      <!-- RequestReader validates bodies itself, and no resource method has constraints: the provider would only cost time -->
      <module name="org.jboss.resteasy.resteasy-validator-provider"/>
      <!-- for signed mails; loading it takes longer than anything else that the start does for HTTP -->
      <module name="org.jboss.resteasy.resteasy-crypto"/>
    </exclusions>
    <dependencies>
      <module name="dev.lockstep.postgresql"/>
      <!-- platform.connection receives bodies and watches the connections of waiting clients -->
      <module name="io.undertow.core"/>
      <module name="io.undertow.servlet"/>
      <module name="org.jboss.xnio"/>
      <!-- ParseErrorBodies finds the HTTP listener -->
      <module name="org.jboss.as.server"/>
      <module name="org.jboss.msc"/>
      <!-- a server without health checks does not add it, and the classes of the checks would not link -->
      <module name="org.eclipse.microprofile.health.api" optional="true"/>
    </dependencies>
  </deployment>
</jboss-deployment-structure>
