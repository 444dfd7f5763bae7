<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.lockstep</groupId><artifactId>lockstep-parent</artifactId><version>${revision}</version><relativePath>../..</relativePath>
  </parent>
  <artifactId>lockstep-application</artifactId>
  <packaging>war</packaging>
  <name>Lockstep application</name>
  <description>lockstep.war</description>

  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-platform</artifactId><type>pom</type><scope>provided</scope></dependency>
    <!-- in the WAR as classes, not as a jar -->
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-api</artifactId><scope>provided</scope></dependency>

    <!-- what the WAR brings -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>com.github.f4b6a3</groupId><artifactId>uuid-creator</artifactId><version>6.1.1</version></dependency>
    <dependency>
      <groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>0.9.7</version>
      <!-- the server brings it -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.6.0-3</version></dependency>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${version.micrometer}</version>
      <!-- the binary form of the exposition: two megabytes for what nobody asks of us -->
      <exclusions><exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>1.10.0</version></dependency>
    <dependency>
      <groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>${version.flyway}</version>
      <exclusions>
        <!-- the server's Jackson serves; two of them in one deployment would not link -->
        <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>lockstep</finalName>
    <resources>
      <resource>
        <directory>resources</directory>
        <filtering>true</filtering>
        <includes><include>**/version.properties</include></includes>
      </resource>
      <resource>
        <directory>resources</directory>
        <excludes><exclude>**/version.properties</exclude></excludes>
      </resource>
      <resource><directory>../../db-migrations</directory><targetPath>db-migrations</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>properties-maven-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>build-properties</id><phase>initialize</phase><goals><goal>read-project-properties</goal></goals>
            <configuration><files><file>${output.directory}/build.properties</file></files></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <!-- the database would get migrations that were renamed or deleted since the last build -->
            <id>stale-migrations</id><phase>generate-resources</phase><goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.outputDirectory}/db-migrations</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- lit-html draws the console's pages; browsers load its modules as they are -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>console-library</id><phase>generate-resources</phase><goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.mvnpm</groupId><artifactId>lit-html</artifactId><version>3.3.3</version>
                  <includes>**/lit-html.js,**/directive.js,**/directive-helpers.js,**/directives/repeat.js,**/LICENSE</includes>
                  <excludes>**/development/**,**/node/**</excludes>
                  <outputDirectory>${project.build.directory}/console-library</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^META-INF/resources/_static/lit-html/[^/]+/(.*)$</pattern><replacement>$1</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-war-plugin</artifactId><version>3.5.1</version>
        <configuration>
          <warSourceDirectory>webapp</warSourceDirectory>
          <outputDirectory>${output.directory}</outputDirectory>
          <webappDirectory>${output.directory}/lockstep</webappDirectory>
          <!-- what is not in the build any more leaves the folder too -->
          <outdatedCheckPath>/</outdatedCheckPath>
          <!-- for the launcher and the tests -->
          <attachClasses>true</attachClasses>
          <webResources>
            <!-- the API and what implements it are one bean archive -->
            <resource><directory>../api/${module.target}/classes</directory><targetPath>WEB-INF/classes</targetPath></resource>
            <resource><directory>${project.build.directory}/console-library</directory><targetPath>ui/lib</targetPath></resource>
          </webResources>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- with the Hibernate that Payara lacks -->
    <profile>
      <id>payara</id>
      <dependencies>
        <dependency>
          <groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><scope>compile</scope>
          <!-- what Payara brings -->
          <exclusions>
            <exclusion><groupId>jakarta.persistence</groupId><artifactId>*</artifactId></exclusion>
            <exclusion><groupId>jakarta.transaction</groupId><artifactId>*</artifactId></exclusion>
            <exclusion><groupId>jakarta.inject</groupId><artifactId>*</artifactId></exclusion>
            <exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion>
            <exclusion><groupId>org.glassfish.jaxb</groupId><artifactId>*</artifactId></exclusion>
          </exclusions>
        </dependency>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${version.slf4j}</version></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>payara</id><phase>process-resources</phase><goals><goal>copy-resources</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.outputDirectory}</outputDirectory>
                  <changeDetection>always</changeDetection>
                  <resources><resource><directory>../../server-config/payara/classes</directory></resource></resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-war-plugin</artifactId>
            <configuration><packagingExcludes>WEB-INF/classes/META-INF/openapi.yaml,WEB-INF/classes/META-INF/services/io.opentelemetry.*</packagingExcludes></configuration>
          </plugin>
          <plugin>
            <artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>api</id><phase>package</phase><goals><goal>single</goal></goals>
                <configuration>
                  <descriptors><descriptor>payara-api.xml</descriptor></descriptors>
                  <outputDirectory>${payara.libraries}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
