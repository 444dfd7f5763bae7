<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>4.2.1</version><relativePath/></parent>
  <groupId>com.example</groupId>
  <artifactId>spring-shop</artifactId>
  <version>1</version>

  <properties>
    <java.version>25</java.version>
    <version.lockstep>2.1.0</version.lockstep>
  </properties>

  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-spring-boot-starter</artifactId><version>${version.lockstep}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-data-jpa</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>

    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-data-jpa-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-testkit</artifactId><version>${version.lockstep}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>spring-shop</finalName>
    <plugins>
      <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- the Lockstep that tests and spring-boot:test-run start, unless -Dlockstep.archive names another -->
    <profile>
      <id>test-server</id>
      <activation><property><name>!lockstep.archive</name></property></activation>
      <dependencies>
        <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-test-server</artifactId><version>${version.lockstep}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
