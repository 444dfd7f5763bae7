<?xml version="1.0" encoding="UTF-8"?>
<jboss xmlns="urn:jboss:1.0">
  <!-- starts after Lockstep, and stops before it -->
  <jboss-deployment-dependencies xmlns="urn:jboss:deployment-dependencies:1.0">
    <dependency name="lockstep.war"/>
  </jboss-deployment-dependencies>
  <!-- uses Lockstep's classes, and lets it find the handlers and be injected. If you have a jboss-deployment-structure.xml, this belongs there -->
  <jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
    <deployment>
      <dependencies>
        <module name="deployment.lockstep.war" services="import" export="true"/>
      </dependencies>
    </deployment>
  </jboss-deployment-structure>
</jboss>
