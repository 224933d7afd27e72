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

  <artifactId>leme-gateway-keys</artifactId>

  <name>Leme gateway keys</name>
  <description>The keys of applications: a key space for each namespace, over REST and gRPC.</description>

  <properties>
    <leme.module>io.leme.gateway.keys</leme.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-gateway-http</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-gateway-etcd</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-client-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-services</artifactId>
    </dependency>
  </dependencies>
</project>
