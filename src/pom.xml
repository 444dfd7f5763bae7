<?xml version="1.0" encoding="UTF-8"?>
<!-- What applications are compiled and tested with. `mvn -f src install` puts it into the local Maven repository. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.lockstep</groupId><artifactId>lockstep-parent</artifactId><version>${revision}</version></parent>
  <artifactId>lockstep-libraries</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep libraries</name>
  <description>The libraries of applications that use Lockstep</description>
  <modules>
    <module>api</module>
    <module>bom</module>
    <module>client</module>
    <module>jms</module>
    <module>spring</module>
    <module>testkit</module>
  </modules>

  <properties>
    <!-- the earliest that the archiver of Javadoc takes -->
    <project.build.outputTimestamp>1980-01-02T00:00:00Z</project.build.outputTimestamp>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>resources</directory></resource>
      <resource><directory>${project.build.directory}/license</directory></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
            <manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <!-- a copy, because the source jar walks each resource folder whole, and fails if another build deletes a file meanwhile -->
            <id>license</id><phase>generate-resources</phase><goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/license/META-INF</outputDirectory>
              <resources><resource><directory>../..</directory><includes><include>LICENSE</include></includes></resource></resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- the name that Java derives from the jar's file name, which existing applications require -->
            <id>module-name</id><phase>prepare-package</phase><goals><goal>regex-property</goal></goals>
            <configuration><name>module.name</name><value>${project.artifactId}</value><regex>-</regex><replacement>.</replacement></configuration>
          </execution>
          <execution>
            <!-- Javadoc is slow, so a build of the whole project does without, unless it publishes -->
            <id>javadoc</id><phase>${skip-javadoc.phase}</phase><goals><goal>regex-property</goal></goals>
            <configuration>
              <name>maven.javadoc.skip</name><value>top=${session.topLevelProject.artifactId}</value>
              <regex>^top=lockstep-parent$</regex><replacement>true</replacement><failIfNoMatch>false</failIfNoMatch>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId><version>3.5.0</version>
        <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
        <configuration>
          <doclint>all,-missing</doclint>
          <excludePackageNames>dev.lockstep.spring.internal:dev.lockstep.spring.internal.*</excludePackageNames>
          <detectJavaApiLink>false</detectJavaApiLink>
          <quiet>true</quiet>
        </configuration>
        <executions><execution><goals><goal>jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
