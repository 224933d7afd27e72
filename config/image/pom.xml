<?xml version="1.0" encoding="UTF-8"?>
<!-- Makes an image of a release. `leme image` sets the properties that have no value here. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.leme</groupId>
  <artifactId>leme-image</artifactId>
  <version>1</version>

  <properties>
    <!-- Any numeric user will do: nothing in the image belongs to this one. -->
    <image.user>65532</image.user>
    <image.home>/opt/leme</image.home>
    <image.data>/var/lib/leme</image.data>
  </properties>

  <build>
    <directory>${image.work}</directory>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <from>
            <image>${image.base}</image>
            <platforms>
              <platform>
                <os>linux</os>
                <architecture>${image.architecture}</architecture>
              </platform>
            </platforms>
          </from>
          <to>
            <image>${image.name}</image>
          </to>
          <outputPaths>
            <tar>${image.output}</tar>
          </outputPaths>
          <allowInsecureRegistries>${image.insecure}</allowInsecureRegistries>
          <container>
            <format>${image.format}</format>
            <user>${image.user}</user>
            <entrypoint>
              <word>${image.home}/bin/leme</word>
            </entrypoint>
            <args>
              <arg>help</arg>
            </args>
            <environment>
              <HOME>${image.data}</HOME>
              <PATH>${image.home}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin</PATH>
            </environment>
            <!-- What a command keeps in its working directory is in the volume. -->
            <workingDirectory>${image.data}</workingDirectory>
            <volumes>
              <volume>${image.data}</volume>
            </volumes>
            <ports>
              <port>2379</port>
              <port>2380</port>
              <port>6443</port>
            </ports>
            <labels>
              <org.opencontainers.image.title>Leme</org.opencontainers.image.title>
              <org.opencontainers.image.description>A replicated key-value store with etcd's v3 API, and a Kubernetes API server</org.opencontainers.image.description>
              <org.opencontainers.image.version>${image.version}</org.opencontainers.image.version>
              <org.opencontainers.image.licenses>Apache-2.0</org.opencontainers.image.licenses>
            </labels>
            <!-- The JVM refuses AOT caches that were made with files of another time. -->
            <filesModificationTime>${image.time}</filesModificationTime>
            <creationTime>${image.time}</creationTime>
          </container>
          <extraDirectories>
            <!-- The runtime is a layer of its own, which versions of Leme share. -->
            <paths>
              <path>
                <from>${image.release}</from>
                <into>${image.home}</into>
                <includes>
                  <include>runtime/**</include>
                </includes>
              </path>
              <path>
                <from>${image.release}</from>
                <into>${image.home}</into>
                <excludes>
                  <exclude>runtime/**</exclude>
                </excludes>
              </path>
              <path>
                <from>${project.basedir}/bin</from>
                <into>/usr/local/bin</into>
              </path>
              <path>
                <from>${image.work}/volume</from>
                <into>/var/lib</into>
              </path>
            </paths>
            <permissions>
              <permission>
                <file>${image.home}/bin/*</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>/usr/local/bin/*</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>${image.home}/kubebuilder/*</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>${image.home}/runtime/bin/*</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>${image.home}/runtime/lib/jspawnhelper</file>
                <mode>755</mode>
              </permission>
              <!-- Volumes start with this mode. A cluster may choose the user of a container. -->
              <permission>
                <file>${image.data}</file>
                <mode>777</mode>
              </permission>
            </permissions>
          </extraDirectories>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
