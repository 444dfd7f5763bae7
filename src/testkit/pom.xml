<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.lockstep</groupId><artifactId>lockstep-libraries</artifactId><version>${revision}</version></parent>
  <artifactId>lockstep-testkit</artifactId>
  <name>Lockstep test kit</name>
  <description>Tests of applications that use Lockstep</description>

  <dependencies>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <!-- for EmbeddedLockstep: the application chooses its JUnit, and lockstep-test-server brings the driver -->
    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>${version.junit}</version><scope>provided</scope>
    </dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>provided</scope></dependency>
    <!-- for applications with Spring Boot, which bring both -->
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-spring-boot-starter</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-jms</artifactId><version>${version.spring}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${version.spring}</version><scope>provided</scope></dependency>
  </dependencies>
</project>
