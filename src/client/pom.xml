<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.lockstep</groupId><artifactId>lockstep-libraries</artifactId><version>${revision}</version></parent>
  <artifactId>lockstep-client</artifactId>
  <name>Lockstep client</name>
  <description>Steps and consumers over HTTP, for Java services outside the server</description>

  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-api</artifactId></dependency>
  </dependencies>
</project>
