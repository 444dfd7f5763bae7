<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <packaging>war</packaging>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <version.lockstep>1.5.0</version.lockstep>
  </properties>

  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-api</artifactId><version>${version.lockstep}</version><scope>provided</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-testkit</artifactId><version>${version.lockstep}</version><scope>test</scope></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><version>10.0.0</version><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.14.1</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.arquillian.junit5</groupId><artifactId>arquillian-junit5-container</artifactId><version>1.10.2.Final</version><scope>test</scope></dependency>
    <dependency><groupId>org.wildfly.arquillian</groupId><artifactId>wildfly-arquillian-container-managed</artifactId><version>5.1.0.Final</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>shop</finalName>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version></plugin>
      <plugin><artifactId>maven-war-plugin</artifactId><version>3.4.0</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version></plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId><version>3.5.4</version>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.wildfly.plugins</groupId><artifactId>wildfly-maven-plugin</artifactId><version>6.0.1.Final</version>
        <!-- the test deploys the shop itself -->
        <executions><execution><phase>pre-integration-test</phase><goals><goal>undeploy</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- `mvn verify -Ppayara` tests on a Payara Server instead of WildFly -->
    <profile>
      <id>payara</id>
      <dependencies>
        <dependency><groupId>fish.payara.arquillian</groupId><artifactId>arquillian-payara-server-remote</artifactId><version>3.1</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <classpathDependencyExcludes><classpathDependencyExclude>org.wildfly.arquillian:*</classpathDependencyExclude></classpathDependencyExcludes>
              <systemPropertyVariables>
                <arquillian.launch>payara</arquillian.launch>
                <lockstep.path>/lockstep</lockstep.path>
              </systemPropertyVariables>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.wildfly.plugins</groupId><artifactId>wildfly-maven-plugin</artifactId>
            <executions><execution><id>default</id><phase>none</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
