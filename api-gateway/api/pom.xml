<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.leme</groupId>
    <artifactId>leme-gateway-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>leme-gateway-api</artifactId>

  <name>Leme gateway api</name>
  <description>The interfaces of resources and of admission, which the modules above it implement or call.</description>

  <properties>
    <leme.module>io.leme.gateway.api</leme.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-gateway-storage</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
