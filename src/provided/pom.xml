<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.lockstep</groupId><artifactId>lockstep-parent</artifactId><version>${revision}</version><relativePath>../..</relativePath>
  </parent>
  <artifactId>lockstep-platform</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep platform</name>
  <description>The libraries that the server brings, for compiling and testing the WAR</description>

  <dependencies>
    <!-- first, because the platform's collection of all APIs has an older one, whose CronTrigger fails -->
    <dependency><groupId>jakarta.enterprise.concurrent</groupId><artifactId>jakarta.enterprise.concurrent-api</artifactId></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile.config</groupId><artifactId>microprofile-config-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile.health</groupId><artifactId>microprofile-health-api</artifactId><version>4.0.2</version></dependency>
    <dependency><groupId>org.eclipse.microprofile.openapi</groupId><artifactId>microprofile-openapi-api</artifactId><version>4.1.1</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- its logging is older than the one that the tests' management client needs -->
    <dependency>
      <groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- for platform.trace alone; there when the server traces -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>${version.opentelemetry}</version></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure-spi</artifactId><version>${version.opentelemetry.sdk}</version></dependency>
    <!-- for platform.connection alone, which other servers do without -->
    <dependency>
      <groupId>io.undertow</groupId><artifactId>undertow-servlet</artifactId><version>${version.undertow}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.undertow</groupId><artifactId>undertow-core</artifactId><version>${version.undertow}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss.xnio</groupId><artifactId>xnio-api</artifactId><version>3.8.16.Final</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
