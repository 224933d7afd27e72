<?xml version="1.0" encoding="UTF-8"?>
<!-- Compares the API of two jars. client/check-api.sh sets the properties. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.leme</groupId>
  <artifactId>leme-api-check</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <build>
    <directory>${api.work}</directory>
    <plugins>
      <plugin>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
        <version>0.27.0</version>
        <configuration>
          <oldVersion><file><path>${api.old}</path></file></oldVersion>
          <newVersion><file><path>${api.new}</path></file></newVersion>
          <parameter>
            <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
            <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
            <ignoreMissingOldVersion>false</ignoreMissingOldVersion>
            <onlyModified>true</onlyModified>
            <skipPomModules>false</skipPomModules>
            <excludes>
              <exclude>io.leme.client.grpc</exclude>
              <exclude>io.leme.client.shaded</exclude>
            </excludes>
            <ignoreMissingClassesByRegularExpressions>
              <expression>org\.junit\..*</expression>
              <!-- A marker of private classes, in an excluded package. -->
              <expression>io\.leme\.client\.grpc\.channel\.InternalListener</expression>
            </ignoreMissingClassesByRegularExpressions>
          </parameter>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
