<?xml version="1.0" encoding="UTF-8"?>
<!-- ServerArchive of the test kit reads these entries -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>jar</id>
  <formats><format>jar</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/postgres</directory><outputDirectory>dev/lockstep/testserver</outputDirectory>
      <!-- the archive has these -->
      <excludes><exclude>${postgres.binaries}.jar</exclude></excludes>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${output.directory}/lockstep-${project.version}.tar.gz</source>
      <destName>dev/lockstep/testserver/lockstep.tar.gz</destName>
    </file>
    <file><source>${top.directory}/LICENSE</source><outputDirectory>META-INF</outputDirectory></file>
  </files>
</assembly>
