<?xml version="1.0" encoding="UTF-8"?>
<!-- target/lockstep-jms.rar (docs/jms.md) -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>rar</id>
  <formats><format>rar</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet><directory>${top.directory}/src/jms/rar</directory><outputDirectory/></fileSet>
  </fileSets>
  <files>
    <file><source>${output.directory}/lockstep-adapter.jar</source></file>
  </files>
  <dependencySets>
    <dependencySet>
      <scope>provided</scope>
      <useProjectArtifact>false</useProjectArtifact>
      <includes><include>org.apache.artemis:*</include></includes>
      <outputFileNameMapping>${artifact.artifactId}.jar</outputFileNameMapping>
    </dependencySet>
  </dependencySets>
</assembly>
