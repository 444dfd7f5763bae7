<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.lockstep</groupId><artifactId>lockstep-libraries</artifactId><version>${revision}</version></parent>
  <artifactId>lockstep-jms</artifactId>
  <name>Lockstep Jakarta Messaging</name>
  <description>A Jakarta Messaging provider over HTTP, for Java services outside the server</description>

  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-client</artifactId></dependency>
    <dependency><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>provided</scope></dependency>
    <!-- Maven relocates this to the last dependency. But under Spring Boot 3.5 and 4.0 it is the older jar that an application's own
         Artemis needs, and it must come first on the class path. The parser then finds the one class that it lacks in the newer jar. -->
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-commons</artifactId><version>${version.selector}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- the parser of selectors, and its utilities -->
    <dependency>
      <groupId>org.apache.artemis</groupId><artifactId>artemis-selector</artifactId><version>${version.selector}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.artemis</groupId><artifactId>artemis-commons</artifactId><version>${version.selector}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
