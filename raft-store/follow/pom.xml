<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.leme</groupId>
    <artifactId>leme-store-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>leme-store-follow</artifactId>

  <name>Leme store follow</name>
  <description>Follows another cluster, and takes over from it.</description>

  <properties>
    <leme.module>io.leme.store.follow</leme.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-rpc</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-store-state</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>net.bytebuddy</groupId>
          <artifactId>byte-buddy-agent</artifactId>
          <version>${byte-buddy-agent.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
