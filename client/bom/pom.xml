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

  <artifactId>leme-bom</artifactId>
  <packaging>pom</packaging>

  <name>Leme BOM</name>
  <description>One version for all libraries of Leme.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <leme.flatten>bom</leme.flatten>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-client-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-wire</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-test</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <!-- Nothing of the build: a BOM is imported for its versions alone. -->
          <pomElements>
            <properties>remove</properties>
            <dependencies>remove</dependencies>
            <dependencyManagement>interpolate</dependencyManagement>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Lets `-pl client/bom -am` build the client for applications too. It adds nothing to a class path. -->
    <profile>
      <id>libraries</id>
      <activation>
        <property>
          <name>!leme.servers-only</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-client</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
