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

  <artifactId>leme-raft-store</artifactId>

  <name>Leme store server</name>
  <description>Assembles a member of the store, and has its commands and the tests of whole clusters.</description>

  <properties>
    <leme.module>io.leme.store</leme.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-raft</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-state</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-config</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-backup</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-rpc</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-store-follow</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>jul-to-slf4j</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <!-- Libraries of the tests use these too. Named here, they keep their place on the class path. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jar-paths</id>
            <goals>
              <goal>properties</goal>
            </goals>
          </execution>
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
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!--
            BouncyCastle for the servers, without its signatures, because the JVM keeps no class of a signed jar in an AOT
            cache and verifies each one when it loads it. Without the security provider, because Netty would load some 500
            classes of it at each start, to prefer its key formats. Leme only uses the classes that read and write PEM.
          -->
          <execution>
            <id>bouncycastle</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <jar destfile="${project.build.directory}/bouncycastle.jar" compress="false">
                  <zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}" excludes="META-INF/,**/BouncyCastleProvider*.class" />
                  <zipfileset src="${org.bouncycastle:bcutil-jdk18on:jar}" excludes="META-INF/" />
                  <zipfileset src="${org.bouncycastle:bcpkix-jdk18on:jar}" excludes="META-INF/" />
                  <zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}" includes="META-INF/LICENSE*" />
                </jar>
              </target>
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
          <artifactId>leme-store-api</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-store-config</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-store-raft</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-store-rpc</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.leme</groupId>
          <artifactId>leme-store-state</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.opentelemetry.proto</groupId>
          <artifactId>opentelemetry-proto</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.etcd</groupId>
          <artifactId>jetcd-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
