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

  <artifactId>leme-gateway-launcher</artifactId>

  <name>Leme gateway launcher</name>
  <description>The commands leme up, leme env and leme gateway.</description>

  <properties>
    <leme.module>io.leme.launcher</leme.module>
    <leme.import-control>import-control-launcher.xml</leme.import-control>
  </properties>

  <dependencies>
    <!-- Named here, so that the class path, and with it the AOT cache, is the same in builds with and without tests. -->
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-gateway-machinery</artifactId>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-gateway-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-gateway-simulation</artifactId>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-gateway-console</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-raft-store</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>org.bouncycastle</excludeGroupIds>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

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
          <artifactId>leme-gateway-machinery</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-gateway-server</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-gateway-simulation</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-fixtures</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-client</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-httpclient-jdk</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.kubernetes</groupId>
          <artifactId>client-java</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.kubernetes</groupId>
          <artifactId>client-java-extended</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
