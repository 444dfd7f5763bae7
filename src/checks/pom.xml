<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.lockstep</groupId><artifactId>lockstep-parent</artifactId><version>${revision}</version><relativePath>../..</relativePath>
  </parent>
  <artifactId>lockstep-checks</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep lint</name>
  <description>Runs Checkstyle. No module depends on this one, so it runs beside the compiler.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <flatten.skip>true</flatten.skip>
  </properties>

  <profiles>
    <profile>
      <id>checks</id>
      <activation><property><name>checks.skip</name><value>!true</value></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-checkstyle-plugin</artifactId><version>3.6.0</version>
            <dependencies>
              <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>14.6.0</version></dependency>
            </dependencies>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>lint</id><phase>${checks.phase}</phase><goals><goal>check</goal></goals>
                <configuration>
                  <configLocation>${project.basedir}/checkstyle.xml</configLocation>
                  <sourceDirectories><directory>${top.directory}</directory></sourceDirectories>
                  <includes>src/**/*.java,docs/**/*.java</includes>
                  <excludes>**/target/**,**/node_modules/**,${checks.exempt}</excludes>
                  <includeResources>false</includeResources>
                  <includeTestResources>false</includeTestResources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
