<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.leme</groupId>
    <artifactId>leme</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>leme-checkout</artifactId>

  <name>Leme checkout</name>
  <description>The commands that need the source tree. No release contains them.</description>

  <properties>
    <leme.module>io.leme.checkout</leme.module>
    <leme.import-control>import-control-checkout.xml</leme.import-control>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-bench</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
