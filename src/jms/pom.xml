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
    <!-- The parser of selectors, and its class of strings. Spring Boot 4.1 raises the parser to a version that only its new group has.
         The strings stay in the old group, so that an application's own Artemis does not get them twice. -->
    <dependency>
      <groupId>org.apache.artemis</groupId><artifactId>artemis-selector</artifactId><version>2.50.0</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-commons</artifactId><version>${version.artemis}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
