<?xml version="1.0" encoding="UTF-8"?>
<!-- The provider and the client, for the resource adapter. Lockstep's server brings the API. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>adapter</id>
  <formats><format>jar</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet><directory>${top.directory}/src/jms/${module.target}/classes</directory><outputDirectory/></fileSet>
    <fileSet><directory>${top.directory}/src/client/${module.target}/classes</directory><outputDirectory/></fileSet>
  </fileSets>
</assembly>
