<?xml version="1.0" encoding="UTF-8"?>
<!-- Programs that have found a difference in a release trial. The class Release builds them with 1.5.0. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>test</groupId><artifactId>trial</artifactId><version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>3.5.16</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- first, so that it hides any newer one that Lockstep brings -->
    <dependency>
      <groupId>org.apache.activemq</groupId><artifactId>artemis-commons</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-jms</artifactId><version>${version.lockstep}</version></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-testkit</artifactId><version>${version.lockstep}</version></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-spring-boot-starter</artifactId><version>${version.lockstep}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-aop</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-json</artifactId></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId></dependency>
    <dependency><groupId>org.springframework.retry</groupId><artifactId>spring-retry</artifactId></dependency>

    <!-- Only the programs that TrialProgram names get these. With JPA, Spring Boot would give the others another transaction manager. -->
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.messaginghub</groupId><artifactId>pooled-jms</artifactId><version>3.1.9</version><scope>provided</scope></dependency>
    <dependency><groupId>org.json</groupId><artifactId>json</artifactId><version>20250517</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <sourceDirectory>java</sourceDirectory>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version></plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version>
        <executions>
          <execution>
            <phase>compile</phase><goals><goal>build-classpath</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputFile>target/class-path</outputFile></configuration>
          </execution>
          <execution>
            <id>provided</id><phase>compile</phase><goals><goal>build-classpath</goal></goals>
            <configuration><includeScope>provided</includeScope><outputFile>target/provided-class-path</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
