<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <packaging>war</packaging>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <version.lockstep>2.1.0</version.lockstep>
    <!-- The profiles change these. Lockstep's address may be relative to the shop's. -->
    <arquillian.launch>test-server</arquillian.launch>
    <lockstep.url>/</lockstep.url>
    <undeploy.phase>none</undeploy.phase>
  </properties>

  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-api</artifactId><version>${version.lockstep}</version><scope>provided</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-testkit</artifactId><version>${version.lockstep}</version><scope>test</scope></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><version>10.0.0</version><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.14.5</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.arquillian.junit5</groupId><artifactId>arquillian-junit5-container</artifactId><version>1.10.2.Final</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.arquillian.protocol</groupId><artifactId>arquillian-protocol-servlet-jakarta</artifactId><version>10.0.0.Final</version><scope>test</scope></dependency>
    <dependency><groupId>org.wildfly.arquillian</groupId><artifactId>wildfly-arquillian-container-managed</artifactId><version>5.1.0.Final</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>shop</finalName>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><artifactId>maven-war-plugin</artifactId><version>3.5.1</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        <configuration>
          <systemPropertyVariables>
            <arquillian.launch>${arquillian.launch}</arquillian.launch>
            <lockstep.url>${lockstep.url}</lockstep.url>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.wildfly.plugins</groupId><artifactId>wildfly-maven-plugin</artifactId><version>6.0.1.Final</version>
        <!-- the tests deploy the shop themselves -->
        <executions><execution><phase>${undeploy.phase}</phase><goals><goal>undeploy</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <!-- where `mvn verify` runs the tests: see arquillian.xml -->
  <profiles>
    <!-- without -P: on a Lockstep that the tests start -->
    <profile>
      <id>test-server</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <dependencies>
        <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-test-server</artifactId><version>${version.lockstep}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- the same, but from the archive that -Dlockstep.archive names -->
    <profile>
      <id>archive</id>
      <activation><property><name>lockstep.archive</name></property></activation>
    </profile>
    <!-- on the Lockstep of `mvn -Prun` or bin/lockstep -->
    <profile>
      <id>running</id>
      <properties><arquillian.launch>running</arquillian.launch><undeploy.phase>pre-integration-test</undeploy.phase></properties>
    </profile>
    <!-- on a WildFly of your own, where Lockstep has another port than the shop -->
    <profile>
      <id>wildfly</id>
      <properties>
        <arquillian.launch>wildfly</arquillian.launch>
        <undeploy.phase>pre-integration-test</undeploy.phase>
        <lockstep.url>http://localhost:6632</lockstep.url>
      </properties>
    </profile>
    <!-- on a Payara Server -->
    <profile>
      <id>payara</id>
      <properties><arquillian.launch>payara</arquillian.launch><lockstep.url>/lockstep</lockstep.url></properties>
      <dependencies>
        <dependency><groupId>fish.payara.arquillian</groupId><artifactId>arquillian-payara-server-remote</artifactId><version>3.1</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <classpathDependencyExcludes><classpathDependencyExclude>org.wildfly.arquillian:*</classpathDependencyExclude></classpathDependencyExcludes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
