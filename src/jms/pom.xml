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
    <!-- The parser of selectors, and its utilities. They are optional because the jar has a copy. -->
    <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-selector</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-commons</artifactId><optional>true</optional></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- or a second build would add the parser to a jar that has it already -->
        <artifactId>maven-jar-plugin</artifactId><configuration><forceCreation>true</forceCreation></configuration>
      </plugin>
      <plugin>
        <!-- In a package of its own, the parser cannot clash with the version of an application's Artemis, or of Spring Boot's BOM. -->
        <artifactId>maven-shade-plugin</artifactId><version>3.6.2</version>
        <executions>
          <execution>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet><includes><include>org.apache.artemis:*</include></includes></artifactSet>
              <relocations>
                <relocation>
                  <pattern>org.apache.activemq</pattern><shadedPattern>shaded.lockstep.activemq</shadedPattern>
                  <!-- a system property -->
                  <excludes><exclude>org.apache.activemq.artemis.selector.maxWildcards</exclude></excludes>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>org.apache.artemis:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude><exclude>META-INF/DEPENDENCIES</exclude>
                    <exclude>META-INF/services/**</exclude><exclude>META-INF/versions/**</exclude>
                    <!-- the same text as Lockstep's, which the jar has under this name -->
                    <exclude>META-INF/LICENSE</exclude>
                    <!-- Artemis's copies of the JSON API and Johnzon, which selectors do not need, with the files that describe them -->
                    <exclude>org/apache/activemq/artemis/commons/shaded/**</exclude>
                    <exclude>META-INF/LICENSE.md</exclude><exclude>META-INF/NOTICE.md</exclude>
                    <exclude>META-INF/maven/jakarta.json/**</exclude><exclude>META-INF/maven/org.apache.johnzon/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
              </transformers>
              <createDependencyReducedPom>false</createDependencyReducedPom>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
