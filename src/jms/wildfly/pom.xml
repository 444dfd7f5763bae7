<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.lockstep</groupId><artifactId>lockstep-parent</artifactId><version>${revision}</version><relativePath>../../..</relativePath>
  </parent>
  <artifactId>lockstep-wildfly</artifactId>
  <name>Lockstep extension of WildFly</name>
  <description>Makes Lockstep the default provider of Jakarta Messaging, and installs it</description>

  <properties>
    <version.wildfly.core>31.0.3.Final</version.wildfly.core>
  </properties>

  <!-- the server brings them: see ../module/module.xml and ../installer/module.xml -->
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>org.wildfly.core</groupId><artifactId>wildfly-controller</artifactId><version>${version.wildfly.core}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.wildfly.core</groupId><artifactId>wildfly-server</artifactId><version>${version.wildfly.core}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.wildfly</groupId><artifactId>wildfly-ee</artifactId><version>${version.wildfly}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.wildfly</groupId><artifactId>wildfly-naming</artifactId><version>${version.wildfly}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss.msc</groupId><artifactId>jboss-msc</artifactId><version>1.5.6.Final</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss</groupId><artifactId>staxmapper</artifactId><version>1.5.0.Final</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.wildfly.core</groupId><artifactId>wildfly-controller-client</artifactId><version>${version.wildfly.core}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss</groupId><artifactId>jboss-dmr</artifactId><version>1.7.0.Final</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss.modules</groupId><artifactId>jboss-modules</artifactId><version>2.1.6.Final</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.wildfly.core</groupId><artifactId>wildfly-cli</artifactId><version>${version.wildfly.core}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.smallrye</groupId><artifactId>jandex</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
