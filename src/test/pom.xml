<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.lockstep</groupId><artifactId>lockstep-parent</artifactId><version>${revision}</version><relativePath>../..</relativePath>
  </parent>
  <artifactId>lockstep-tests</artifactId>
  <name>Lockstep tests</name>
  <description>All tests, and the benchmark</description>

  <properties>
    <test.forks>3</test.forks>
    <test.tier>default</test.tier>
    <version.wildfly.oldest>35.0.1.Final</version.wildfly.oldest>
    <version.wildfly.refused>31.0.1.Final</version.wildfly.refused>
    <test.deadlines.phase>none</test.deadlines.phase>
    <test.unit.phase>test</test.unit.phase>
    <test.includes>dev/lockstep/quick/*Suite.java</test.includes>
    <!-- the tags of the tests that run and of those that are left out, and a further pattern of classes -->
    <test.tags/>
    <test.excluded>release &amp; !sample</test.excluded>
    <test.includes.more>${test.includes}</test.includes.more>
    <test.repeats>false</test.repeats>
    <test.directory>${output.directory}/it-${surefire.forkNumber}</test.directory>
    <!-- the optimising compiler costs a short test run more than it gains. Tests block in the common pool, which has one thread on two cores -->
    <test.jvm>-Djava.util.concurrent.ForkJoinPool.common.parallelism=64 -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m -XX:SweeperThreshold=50 -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+UnlockExperimentalVMOptions -XX:SymbolTableSize=1048576</test.jvm>
    <argLine>${test.jvm} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</argLine>
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <surefire.printSummary>false</surefire.printSummary>
    <failsafe.printSummary>false</failsafe.printSummary>
    <maven.main.skip>true</maven.main.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <flatten.skip>true</flatten.skip>
    <!-- it runs on Spring 7: see OnNewestSpring -->
    <version.camel>4.22.3</version.camel>
    <!-- the PostgreSQL that the tests start themselves; the archive and the test server keep theirs -->
    <test.postgres>${version.postgres-binaries}</test.postgres>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- one JUnit Platform for all engines -->
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${version.junit}</version><type>pom</type><scope>import</scope></dependency>
      <!-- those of Lockstep's libraries, whatever Swagger and the SDK ask for -->
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${version.jackson}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>${version.opentelemetry}</version></dependency>
      <!-- the WAR's, not Spring's -->
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${version.micrometer}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-platform</artifactId><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-application</artifactId><classifier>classes</classifier><scope>test</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.zonky.test.postgres</groupId><artifactId>${postgres.binaries}</artifactId><version>${test.postgres}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-jms</artifactId><scope>test</scope></dependency>
    <!-- for `mvn test`, which runs the classes of lockstep-jms instead of its jar -->
    <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-selector</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-commons</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-wildfly</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.jwt</groupId><artifactId>microprofile-jwt-auth-api</artifactId><version>2.1</version><scope>test</scope>
    </dependency>
    <dependency><groupId>io.smallrye</groupId><artifactId>jandex</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-testkit</artifactId><scope>test</scope></dependency>
    <!-- the server and the archive -->
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep</artifactId><version>${revision}</version><type>pom</type><scope>test</scope></dependency>
    <!-- its jar is built before the tests, but is not on their class path -->
    <dependency><groupId>dev.lockstep</groupId><artifactId>lockstep-test-server</artifactId><version>${revision}</version><type>pom</type><scope>test</scope></dependency>

    <dependency><groupId>org.springframework</groupId><artifactId>spring-jms</artifactId><version>${version.spring}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${version.spring}</version><scope>test</scope></dependency>
    <dependency>
      <groupId>dev.lockstep</groupId><artifactId>lockstep-spring-boot-starter</artifactId><scope>test</scope>
      <!-- without the logging of Spring Boot, which would replace that of the libraries below -->
      <exclusions><exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter</artifactId></exclusion><exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId><version>${version.spring-boot}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId><version>${version.spring-boot}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${version.spring}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><version>${version.spring}</version><scope>test</scope></dependency>
    <dependency>
      <groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><scope>test</scope>
      <!-- Swagger and Arquillian need other versions -->
      <exclusions>
        <exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.glassfish.jaxb</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.jboss.logging</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Spring Boot builds its ObjectMapper with a class of it -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><version>${version.spring}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-suite</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.ejb3</groupId><artifactId>jboss-ejb3-ext-api</artifactId><version>2.4.0.Final</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.arquillian.junit5</groupId><artifactId>arquillian-junit5-container</artifactId><version>1.10.2.Final</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.arquillian.protocol</groupId><artifactId>arquillian-protocol-servlet-jakarta</artifactId><version>10.0.0.Final</version><scope>test</scope></dependency>
    <dependency><groupId>org.wildfly.arquillian</groupId><artifactId>wildfly-arquillian-container-managed</artifactId><version>5.1.0.Final</version><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><version>${version.opentelemetry.sdk}</version><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>1.5.1</version><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>1.9.3</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- JSON trees that applications send as payloads -->
    <dependency><groupId>org.eclipse.parsson</groupId><artifactId>parsson</artifactId><version>1.1.9</version><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish</groupId><artifactId>javax.json</artifactId><version>1.1.4</version><scope>test</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.json</groupId><artifactId>json</artifactId><version>20261213</version><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>3.3.1</version><scope>test</scope></dependency>
    <!-- validates the document at /openapi -->
    <dependency>
      <groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><version>2.1.49</version><scope>test</scope>
      <exclusions><exclusion><groupId>jakarta.validation</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- the console's tests, in a real browser -->
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>4.55.0</version><scope>test</scope>
      <!-- only for tracing the browser's commands, and newer than what the tests of tracing use -->
      <exclusions><exclusion><groupId>io.opentelemetry</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>4.14.1</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- without the JAXB, the SLF4J and the Spring of Camel, which would replace those that the libraries above need -->
    <dependency>
      <groupId>org.apache.camel</groupId><artifactId>camel-jms</artifactId><version>${version.camel}</version><scope>test</scope>
      <exclusions>
        <exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.springframework</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.camel</groupId><artifactId>camel-core-engine</artifactId><version>${version.camel}</version><scope>test</scope>
      <exclusions><exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion><exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.camel</groupId><artifactId>camel-core-languages</artifactId><version>${version.camel}</version><scope>test</scope>
      <exclusions><exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion><exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.messaginghub</groupId><artifactId>pooled-jms</artifactId><version>3.2.6</version><scope>test</scope>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>none</sourceDirectory>
    <testSourceDirectory>java</testSourceDirectory>
    <!-- not among the test resources, because the compiler plugin warns if the folder of the main classes is missing -->
    <resources>
      <resource><directory>../bench/resources</directory></resource>
    </resources>
    <testResources>
      <testResource><directory>resources</directory></testResource>
    </testResources>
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
        <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>bench</id><phase>generate-test-sources</phase><goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>../bench/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions><execution><id>default-test</id><phase>${test.unit.phase}</phase></execution></executions>
        <configuration>
          <includes><include>**/*Test.java</include></includes>
          <forkCount>3</forkCount>
          <workingDirectory>${top.directory}</workingDirectory>
          <reportsDirectory>${output.directory}/surefire-reports</reportsDirectory>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>default-jar</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
          <execution>
            <!-- It runs after the other forks. The goal verify above checks its results too, and .ci/run watches its folder. -->
            <id>deadlines</id><phase>${test.deadlines.phase}</phase><goals><goal>integration-test</goal></goals>
            <configuration>
              <includes combine.self="override"><include>dev/lockstep/DeadlinesSuite.java</include></includes>
              <forkCount>1</forkCount>
              <systemPropertyVariables>
                <test.build.directory>${output.directory}/it-0</test.build.directory>
                <test.server.base>${output.directory}/it-0/server</test.server.base>
                <test.server.log>${output.directory}/it-0/server/log/server.log</test.server.log>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <includes><include>${test.includes}</include><include>${test.includes.more}</include></includes>
          <groups>${test.tags}</groups>
          <excludedGroups>${test.excluded}</excludedGroups>
          <!-- Most tests wait more than they compute. Each fork has a server and a PostgreSQL of its own. -->
          <forkCount>${test.forks}</forkCount>
          <!-- the long suites of the top package come first -->
          <runOrder>alphabetical</runOrder>
          <properties><configurationParameters>junit.jupiter.extensions.autodetection.enabled = true</configurationParameters></properties>
          <workingDirectory>${top.directory}</workingDirectory>
          <reportsDirectory>${output.directory}/failsafe-reports</reportsDirectory>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <environmentVariables>
            <LOCKSTEP_PORT>${surefire.forkNumber}${test.ports}1</LOCKSTEP_PORT>
            <LOCKSTEP_MANAGEMENT_PORT>${surefire.forkNumber}${test.ports}2</LOCKSTEP_MANAGEMENT_PORT>
            <LOCKSTEP_PG_HOST>localhost</LOCKSTEP_PG_HOST>
            <LOCKSTEP_PG_PORT>${surefire.forkNumber}${test.ports}3</LOCKSTEP_PG_PORT>
            <LOCKSTEP_PG_PASSWORD>${test.postgres.password}</LOCKSTEP_PG_PASSWORD>
            <XDG_CACHE_HOME>${output.directory}/cache</XDG_CACHE_HOME>
          </environmentVariables>
          <systemPropertyVariables>
            <test.tier>${test.tier}</test.tier>
            <test.repeats>${test.repeats}</test.repeats>
            <test.postgres.version>${test.postgres}</test.postgres.version>
            <test.includes>${test.includes}</test.includes>
            <test.server.home>${server.directory}</test.server.home>
            <test.wildfly.home>${output.directory}/wildfly-${version.wildfly}</test.wildfly.home>
            <test.wildfly.oldest>${output.directory}/wildfly-${version.wildfly.oldest}</test.wildfly.oldest>
            <test.wildfly.refused>${output.directory}/wildfly-${version.wildfly.refused}</test.wildfly.refused>
            <test.wildfly.preview>${output.directory}/wildfly-preview-${version.wildfly}</test.wildfly.preview>
            <test.server.base>${test.directory}/server</test.server.base>
            <test.management.port>${surefire.forkNumber}${test.ports}2</test.management.port>
            <test.http.port>${surefire.forkNumber}${test.ports}1</test.http.port>
            <test.war>${output.directory}/lockstep.war</test.war>
            <test.distribution>${output.directory}/lockstep-${project.version}.tar.gz</test.distribution>
            <test.project.directory>${top.directory}</test.project.directory>
            <!-- for ExampleBuild; the words make texts of a file and a flag -->
            <test.maven.home>${maven.home}</test.maven.home>
            <test.maven.repository>${settings.localRepository}</test.maven.repository>
            <test.maven.settings>settings=${session.request.userSettingsFile}</test.maven.settings>
            <test.maven.mode>offline=${settings.offline}</test.maven.mode>
            <test.quickstart.options>-Prunning -Dwildfly.port=${surefire.forkNumber}${test.ports}2</test.quickstart.options>
            <test.server.log>${test.directory}/server/log/server.log</test.server.log>
            <test.build.directory>${test.directory}</test.build.directory>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>costs</id><phase>post-integration-test</phase><goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments><argument>-XX:TieredStopAtLevel=1</argument><argument>../build/TestCosts.java</argument><argument>${output.directory}</argument></arguments>
            </configuration>
          </execution>
          <execution>
            <id>totals</id><phase>post-integration-test</phase><goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument><argument>../build/TestTotals.java</argument>
                <argument>${output.directory}</argument><argument>${test.includes}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- `mvn verify -Pfull`: the integration tests of CI -->
    <profile>
      <id>full</id>
      <properties>
        <test.tier>full</test.tier>
        <test.includes>**/*IT.java</test.includes>
        <test.deadlines.phase>integration-test</test.deadlines.phase>
        <failsafe.printSummary>true</failsafe.printSummary>
      </properties>
    </profile>
    <!-- `mvn verify -Prepetitions`: the same, with other versions, frameworks and sizes -->
    <profile>
      <id>repetitions</id>
      <properties>
        <test.tier>full</test.tier>
        <test.includes>**/*IT.java</test.includes>
        <test.unit.phase>none</test.unit.phase>
        <test.repeats>true</test.repeats>
        <test.deadlines.phase>integration-test</test.deadlines.phase>
        <failsafe.printSummary>true</failsafe.printSummary>
      </properties>
    </profile>
    <!-- `mvn verify -Prelease`: the integration tests that CI leaves out -->
    <profile>
      <id>release</id>
      <properties>
        <test.tier>full</test.tier>
        <test.includes>**/*IT.java</test.includes>
        <test.includes.more>**/*BeforeRelease.java</test.includes.more>
        <test.tags>release</test.tags>
        <test.unit.phase>none</test.unit.phase>
        <test.excluded/>
        <test.repeats>true</test.repeats>
        <test.deadlines.phase>integration-test</test.deadlines.phase>
        <failsafe.printSummary>true</failsafe.printSummary>
      </properties>
    </profile>
    <!-- `-Dit.test=...`: only the chosen tests, whatever their tags -->
    <profile>
      <id>chosen</id>
      <activation><property><name>it.test</name></property></activation>
      <properties>
        <test.tier>full</test.tier>
        <test.includes>${it.test}</test.includes>
        <test.excluded/>
        <test.repeats>true</test.repeats>
        <test.deadlines.phase>none</test.deadlines.phase>
        <failsafe.printSummary>true</failsafe.printSummary>
      </properties>
    </profile>
    <!-- another name for `mvn verify` -->
    <profile><id>quick</id></profile>
    <!-- `mvn -Pbench verify`: the benchmark and nothing else (docs/benchmark.md) -->
    <profile>
      <id>bench</id>
      <properties>
        <!-- the launcher's options, for the peers and consumers in this JVM -->
        <test.jvm>-XX:+UseTransparentHugePages -XX:InlineSmallCode=1000 -XX:InitiatingHeapOccupancyPercent=65</test.jvm>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <test.unit.phase>none</test.unit.phase>
        <test.includes>dev/lockstep/bench/Benchmark.java</test.includes>
        <test.directory>${output.directory}</test.directory>
      </properties>
      <dependencies>
        <!-- the peers of handlers -->
        <dependency><groupId>com.github.kagkarlsson</groupId><artifactId>db-scheduler</artifactId><version>16.12.0</version><scope>test</scope></dependency>
        <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>7.1.0</version><scope>test</scope></dependency>
        <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-jakarta-server</artifactId><version>${version.artemis}</version><scope>test</scope></dependency>
        <dependency><groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><version>7.3.4.Final</version><scope>test</scope></dependency>
        <dependency><groupId>org.jboss</groupId><artifactId>jboss-transaction-spi</artifactId><version>8.0.0.Final</version><scope>test</scope></dependency>
        <!-- the peer of steps, with its clients. Its logging libraries would replace those of the other scenarios -->
        <dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version><scope>test</scope>
          <exclusions>
            <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
            <exclusion><groupId>org.apache.logging.log4j</groupId><artifactId>*</artifactId></exclusion>
          </exclusions>
        </dependency>
        <!-- The broker needs the API of Log4j. Spring then uses it too, and this keeps its output in java.util.logging -->
        <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-to-jul</artifactId><version>2.26.1</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>peers</id><phase>generate-test-sources</phase><goals><goal>add-test-source</goal></goals>
                <configuration><sources><source>../bench/peers</source></sources></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `mvn -Pcitus verify -Dcitus.url=...`: the tests for a cluster of Citus that is already running (docs/scaling.md) -->
    <profile>
      <id>citus</id>
      <properties><test.forks>1</test.forks><test.unit.phase>none</test.unit.phase><test.includes>**/*OnCitus.java</test.includes></properties>
    </profile>
    <!-- `mvn verify -Ppayara`: on Payara Micro, then on Payara Server. -->
    <profile>
      <id>payara</id>
      <properties>
        <payara.micro.phase>integration-test</payara.micro.phase>
        <payara.server.phase>integration-test</payara.server.phase>
        <payara.unpack.phase>pre-integration-test</payara.unpack.phase>
        <test.forks>1</test.forks>
        <test.tier>full</test.tier>
        <test.excluded/>
        <test.repeats>true</test.repeats>
        <test.deadlines.phase>none</test.deadlines.phase>
        <!-- the classes are the ones that the build without this profile tests -->
        <test.unit.phase>none</test.unit.phase>
        <test.includes>
          ExampleStepIT, HttpCasesIT, TransactionBoundaryIT, JavaCallerIT, TransactionalOutcomesIT, HandlerTransactionsIT,
          RegularModeIT, IdempotencyIT, DeliveryCapIT, StepHistoryIT, HandlerStepIT, HandlerWorkQueuesIT, AtCommitIT,
          RegularLeaseAheadIT, HandlerDetourIT, HeldRowsIT, JavaJobsIT, SlowClaimsIT
        </test.includes>
      </properties>
      <dependencies>
        <dependency><groupId>fish.payara.arquillian</groupId><artifactId>arquillian-payara-micro-managed</artifactId><version>3.1</version><scope>test</scope></dependency>
        <dependency><groupId>fish.payara.arquillian</groupId><artifactId>arquillian-payara-server-remote</artifactId><version>3.1</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <!-- else a copy of the WAR would stay in /tmp for each start of the server -->
                <argLine>${test.jvm} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -Djava.io.tmpdir=${output.directory}/server</argLine>
                <environmentVariables>
                  <LOCKSTEP_PG_URL>jdbc:postgresql://localhost:${surefire.forkNumber}${test.ports}3/postgres</LOCKSTEP_PG_URL>
                  <JWT_ENABLED>false</JWT_ENABLED>
                </environmentVariables>
                <systemPropertyVariables>
                  <test.server>payara</test.server>
                </systemPropertyVariables>
              </configuration>
              <executions>
                <execution><id>default</id><phase>none</phase></execution>
                <execution><id>payara-results</id><goals><goal>verify</goal></goals></execution>
                <execution>
                  <id>payara-micro</id><phase>${payara.micro.phase}</phase><goals><goal>integration-test</goal></goals>
                  <configuration>
                    <includes combine.children="append"><include>ScriptOnPayaraMicro</include></includes>
                    <classpathDependencyExcludes>
                      <classpathDependencyExclude>org.wildfly.arquillian:*</classpathDependencyExclude>
                      <classpathDependencyExclude>fish.payara.arquillian:arquillian-payara-server-remote</classpathDependencyExclude>
                    </classpathDependencyExcludes>
                    <systemPropertyVariables>
                      <arquillian.xml>arquillian-payara-micro.xml</arquillian.xml>
                      <test.payara.libraries>${payara.libraries}/lockstep-api.jar:${payara.libraries}/postgresql.jar:${payara.libraries}/jackson-datatype-jsr310.jar:${payara.libraries}/jackson-datatype-jdk8.jar</test.payara.libraries>
                    </systemPropertyVariables>
                  </configuration>
                </execution>
                <execution>
                  <id>payara-server</id><phase>${payara.server.phase}</phase><goals><goal>integration-test</goal></goals>
                  <configuration>
                    <reportNameSuffix>payara-server</reportNameSuffix>
                    <includes combine.children="append">
                      <include>CallerEntitiesIT, QuickstartIT, UndoneWorkIT, ApplicationSetupIT, HandlerConsumersIT, MessagingOnPayara</include>
                      <include>ConsumerTimeoutsIT, InjectionIT, PeakLoadIT, LargerPoolOnPayara, WebApplicationsOnPayara</include>
                      <include>ApplicationStartIT, NewVersionsIT, JsonHabitsIT, StaticClientBeforeRelease, ServerProgramsOnPayara</include>
                    </includes>
                    <classpathDependencyExcludes>
                      <classpathDependencyExclude>org.wildfly.arquillian:*</classpathDependencyExclude>
                      <classpathDependencyExclude>fish.payara.arquillian:arquillian-payara-micro-managed</classpathDependencyExclude>
                    </classpathDependencyExcludes>
                    <environmentVariables>
                      <LOCKSTEP_CONTEXT_ROOT>/lockstep</LOCKSTEP_CONTEXT_ROOT>
                    </environmentVariables>
                    <systemPropertyVariables>
                      <arquillian.xml>arquillian-payara-server.xml</arquillian.xml>
                      <test.payara.home>${output.directory}/payara${payara.major}</test.payara.home>
                      <test.payara.libraries>${payara.libraries}</test.payara.libraries>
                      <test.quickstart.options>-Ppayara -Dpayara.port=${surefire.forkNumber}${test.ports}1 -Dpayara.admin.port=${surefire.forkNumber}${test.ports}2</test.quickstart.options>
                      <test.server.log>${output.directory}/it-${surefire.forkNumber}/domains/lockstep/logs/server.log</test.server.log>
                    </systemPropertyVariables>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions><execution><id>payara-server</id><phase>${payara.unpack.phase}</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `-Ppayara,only-server` and `-Ppayara,only-micro`: the tests on one of them -->
    <profile><id>only-server</id><properties><payara.micro.phase>none</payara.micro.phase></properties></profile>
    <profile>
      <id>only-micro</id>
      <properties><payara.server.phase>none</payara.server.phase><payara.unpack.phase>none</payara.unpack.phase></properties>
    </profile>
  </profiles>
</project>
