<?xml version="1.0" encoding="UTF-8"?>
<!-- Applications on Payara need the API from a class loader that they share, with the entries that find their handlers and inject Lockstep. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>api</id>
  <formats><format>jar</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${top.directory}/src/api/${module.target}/classes</directory><outputDirectory/>
      <includes><include>dev/**</include></includes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/resources</directory><outputDirectory/>
      <includes><include>META-INF/services/jakarta.servlet.ServletContainerInitializer</include></includes>
    </fileSet>
    <!-- the WAR's list of extensions also names one that is not in the API -->
    <fileSet><directory>${project.basedir}/payara-api</directory><outputDirectory/></fileSet>
  </fileSets>
</assembly>
