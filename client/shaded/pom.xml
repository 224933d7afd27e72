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

  <artifactId>leme-client</artifactId>

  <name>Leme client</name>
  <description>The Java client: keys, watches and leases over the etcd v3 API, with private copies of gRPC, Netty and protobuf.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <maven.deploy.skip>false</maven.deploy.skip>
    <leme.flatten>ossrh</leme.flatten>
    <leme.module>io.leme.client</leme.module>
    <!-- client/java compiles and checks the sources. Here they only make the jars of sources and of documentation. -->
    <maven.main.skip>true</maven.main.skip>
    <checkstyle.skip>true</checkstyle.skip>
    <spotless.check.skip>true</spotless.check.skip>
    <!-- Otherwise a second build would relocate the result of the first. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <!-- Optional, so that users get neither it nor its dependencies: they are inside the jar. -->
    <dependency>
      <groupId>io.leme</groupId>
      <artifactId>leme-client-core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>../java/src/main/java</sourceDirectory>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>../..</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
      </resource>
      <resource>
        <directory>../../config/licences</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE-libdivsufsort</include>
          <include>LICENSE-protobuf</include>
          <include>NOTICE-grpc</include>
          <include>NOTICE-netty</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <excludePackageNames>io.leme.client.grpc*</excludePackageNames>
          <legacyMode>true</legacyMode>
        </configuration>
      </plugin>
      <!-- Relocates the libraries, because the BOMs of frameworks force versions of them that the client can't run on. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <!-- Shared with the application. -->
                  <exclude>org.slf4j</exclude>
                  <exclude>org.jspecify</exclude>
                  <!-- Never loaded. -->
                  <exclude>*:*annotations</exclude>
                  <exclude>*:jsr305</exclude>
                  <exclude>*:proto-google-common-protos</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <!-- These files describe the original jars, and could hide those of the application's own libraries. -->
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/*.proto</exclude>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/LICENSE</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/NOTICE</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>com.google</pattern>
                  <shadedPattern>io.leme.client.shaded.com.google</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.grpc</pattern>
                  <shadedPattern>io.leme.client.shaded.io.grpc</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.leme.wire</pattern>
                  <shadedPattern>io.leme.client.shaded.io.leme.wire</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>io.leme.client.shaded.io.netty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.perfmark</pattern>
                  <shadedPattern>io.leme.client.shaded.io.perfmark</shadedPattern>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../../LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${project.basedir}/../../NOTICE</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
