<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.leme</groupId>
  <artifactId>leme</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>

  <name>Leme</name>
  <description>The state layer of a cluster: a replicated store that speaks etcd v3, and a Kubernetes API gateway.</description>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>client/fixtures</module>
    <module>client/common</module>
    <module>client/wire</module>
    <module>client/java</module>
    <module>client/bom</module>
    <module>raft-store</module>
    <module>api-gateway/machinery</module>
    <module>api-gateway/server</module>
    <module>api-gateway/simulation</module>
    <module>api-gateway/console</module>
    <module>api-gateway/launcher</module>
    <module>client/test</module>
    <module>bench</module>
  </modules>

  <properties>
    <revision>0.1.0-SNAPSHOT</revision>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>

    <!-- What ships. -->
    <armeria.version>1.40.0</armeria.version>
    <aws-sdk.version>2.59.7</aws-sdk.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <caffeine.version>3.3.1</caffeine.version>
    <cel.version>0.15.0</cel.version>
    <grpc.version>1.86.0</grpc.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.23.1</jackson.version>
    <jmh.version>1.37</jmh.version>
    <jspecify.version>1.0.1</jspecify.version>
    <kubernetes-proto.version>27.0.1</kubernetes-proto.version>
    <!-- Its sources, for the descriptions of the API. No sources of 27.0.1 were found. -->
    <kubernetes-proto-sources.version>27.0.0</kubernetes-proto-sources.version>
    <logback.version>1.6.8</logback.version>
    <micrometer.version>1.18.0</micrometer.version>
    <!-- One Netty for gRPC and Armeria: both were built against this one. -->
    <netty.version>4.2.22.Final</netty.version>
    <!-- The newest whose gRPC sender, on the gRPC that is here anyway, is published. -->
    <opentelemetry.version>1.63.0</opentelemetry.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- The newest whose compiler is published. -->
    <protobuf.version>4.36.2</protobuf.version>
    <ratis.version>3.3.0</ratis.version>
    <ratis-thirdparty.version>1.1.0</ratis-thirdparty.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <tink.version>1.24.0</tink.version>
    <zstd.version>1.5.7-28</zstd.version>

    <!-- What tests. -->
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <fabric8.version>8.0.0</fabric8.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jetcd.version>0.8.7</jetcd.version>
    <junit.version>6.1.3</junit.version>
    <kubernetes-client.version>27.0.1</kubernetes-client.version>
    <!-- Later releases of the client come without it. -->
    <kubernetes-client-extended.version>27.0.1</kubernetes-client-extended.version>
    <lincheck.version>3.7</lincheck.version>
    <!-- One Kotlin for Lincheck and for the OkHttp of the Kubernetes client. -->
    <kotlin.version>2.2.0</kotlin.version>

    <!-- What checks the code. -->
    <checkstyle.version>14.5.0</checkstyle.version>
    <errorprone.version>2.53.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <nullaway.version>0.14.3</nullaway.version>

    <!--
      javac's own warnings, all of them errors. Left out: what speaks about other people's jars (classfile, path, processing),
      and what is noise in code that is neither serialized nor meant to be subclassed (serial, this-escape, overloads, try).
    -->
    <leme.lint>-Xlint:all,-classfile,-options,-overloads,-path,-processing,-serial,-this-escape,-try</leme.lint>
    <leme.errorprone.common>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated.* -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF</leme.errorprone.common>
    <leme.errorprone>${leme.errorprone.common} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</leme.errorprone>
    <!-- Nullness is a promise between packages of the product; tests may hand in nulls to see them refused. -->
    <leme.errorprone.tests>${leme.errorprone.common} -Xep:NullAway:OFF</leme.errorprone.tests>
    <leme.warnings-fail>true</leme.warnings-fail>

    <!-- What users depend on gets a POM without a parent; see client/java/pom.xml. -->
    <leme.flatten>resolveCiFriendliesOnly</leme.flatten>
    <!-- Only what users depend on is published: the servers come as a release, see `leme dist`. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Each module sets its name as a Java module. -->
    <leme.module/>
    <!-- Each module names its own import law; the root has no code, and any file serves. -->
    <leme.import-control>import-control-client.xml</leme.import-control>
    <leme.root>${maven.multiModuleProjectDirectory}</leme.root>
    <!-- Tests run each piece of code a few times: the optimizing compiler would take half of all processor time, and save less.
         Loading classes is much of the rest: they are not verified, cause no full collections, and Netty starts no Flight Recorder.
         Without that compiler the code cache would have 48 MB, and each seventh of it that fills would cause a full collection.
         .mvn/jvm.config, which can't have comments, does the same for Maven. Only Linux knows the option for huge pages. -->
    <leme.test.jvm>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -ea -Xms512m -Xmx2g -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=512m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Dio.netty.jfr.enabled=false -Dorg.apache.ratis.thirdparty.io.netty.jfr.enabled=false</leme.test.jvm>
    <!-- Extra arguments for the JVM of the tests, from the command line. -->
    <argLine/>
    <!-- Tags of tests to leave out, from the command line. -->
    <excludedGroups/>
    <!-- Test JVMs at once. More where tests mostly wait for elections, timeouts and starts. -->
    <leme.test.forks>1</leme.test.forks>
    <!-- How long the tests of a module may take together, on a machine of a fifth of the usual speed; a soak wants more. -->
    <leme.test.fork-seconds>7200</leme.test.fork-seconds>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-bom</artifactId>
        <version>${micrometer.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-fixtures</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-wire</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-client-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-raft-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-common</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-common</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-machinery</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-machinery</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-server</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-simulation</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-simulation</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.leme</groupId>
        <artifactId>leme-gateway-launcher</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-thirdparty-misc</artifactId>
        <version>${ratis-thirdparty.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>com.linecorp.armeria</groupId>
        <artifactId>armeria</artifactId>
        <version>${armeria.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java-proto</artifactId>
        <version>${kubernetes-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>${cel.version}</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${aws-sdk.version}</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>url-connection-client</artifactId>
        <version>${aws-sdk.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.crypto.tink</groupId>
        <artifactId>tink</artifactId>
        <version>${tink.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>jul-to-slf4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcutil-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>${caffeine.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>

      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.lincheck</groupId>
        <artifactId>lincheck</artifactId>
        <version>${lincheck.version}</version>
        <exclusions>
          <!-- AssertJ brings a newer one. -->
          <exclusion>
            <groupId>net.bytebuddy</groupId>
            <artifactId>byte-buddy</artifactId>
          </exclusion>
          <!-- For its debugger. -->
          <exclusion>
            <groupId>org.java-websocket</groupId>
            <artifactId>Java-WebSocket</artifactId>
          </exclusion>
          <!-- Older parts of Kotlin's library, and annotations in two versions. -->
          <exclusion>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-stdlib-common</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-stdlib-jdk8</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jetbrains</groupId>
            <artifactId>annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-stdlib</artifactId>
        <version>${kotlin.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry.proto</groupId>
        <artifactId>opentelemetry-proto</artifactId>
        <version>${opentelemetry-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client</artifactId>
        <version>${fabric8.version}</version>
        <exclusions>
          <!-- Its Netty is older than ours; the JDK's client does. -->
          <exclusion>
            <groupId>io.fabric8</groupId>
            <artifactId>kubernetes-httpclient-vertx</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-httpclient-jdk</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java</artifactId>
        <version>${kubernetes-client.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java-extended</artifactId>
        <version>${kubernetes-client-extended.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}/src/main/resources</directory>
      </resource>
      <resource>
        <directory>${leme.root}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>

        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <failOnWarning>${leme.warnings-fail}</failOnWarning>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>${leme.lint}</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>${leme.errorprone}</arg>
                </compilerArgs>
              </configuration>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>${leme.errorprone.tests}</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Automatic-Module-Name>${leme.module}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
            <skipIfEmpty>false</skipIfEmpty>
          </configuration>
        </plugin>

        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnWarnings>${leme.warnings-fail}</failOnWarnings>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
          </configuration>
          <executions>
            <execution>
              <id>javadoc</id>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!--
              Tests tagged "process" drive foreign programs (etcd, etcdctl, kubectl, ip) or start Leme as processes. They run
              with all others. Where a program is missing they are skipped by an assumption that names it, and `leme test`
              prints what was skipped; with LEME_REQUIRE_PROGRAMS=true in the environment a missing program fails instead.
              Tests tagged "server" start members of the store in their own JVM. docs/internals/contributing.md has a command without both.
            -->
            <argLine>@{argLine} ${leme.test.jvm}</argLine>
            <forkCount>${leme.test.forks}</forkCount>
            <forkedProcessTimeoutInSeconds>${leme.test.fork-seconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.extensions.autodetection.enabled = true
                junit.jupiter.extensions.autodetection.include = io.leme.*
                junit.jupiter.execution.timeout.testable.method.default = 10 m
                junit.jupiter.execution.timeout.lifecycle.method.default = 10 m
              </configurationParameters>
            </properties>
            <trimStackTrace>false</trimStackTrace>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <systemPropertyVariables>
              <leme.root>${leme.root}</leme.root>
              <logback.configurationFile>${leme.root}/config/logback-test.xml</logback.configurationFile>
            </systemPropertyVariables>
            <environmentVariables>
              <MALLOC_ARENA_MAX>2</MALLOC_ARENA_MAX>
            </environmentVariables>
          </configuration>
          <executions>
            <execution>
              <id>default-test</id>
              <configuration>
                <excludedGroups>interleavings,${excludedGroups}</excludedGroups>
              </configuration>
            </execution>
            <!-- In a JVM of their own, because Lincheck's agent rewrites threads, locks and class loaders of the JDK. -->
            <execution>
              <id>interleavings</id>
              <goals>
                <goal>test</goal>
              </goals>
              <configuration>
                <includes>
                  <include>**/*InterleavingTest.java</include>
                </includes>
                <groups>interleavings</groups>
                <forkCount>1</forkCount>
                <argLine>@{argLine} ${leme.test.jvm} -XX:+EnableDynamicAgentLoading -XX:-PrintWarnings --add-opens=java.base/java.util=ALL-UNNAMED -Dlincheck.logLevel=ERROR</argLine>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>

        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>

        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>

        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.12</version>
        </plugin>

        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.1</version>
        </plugin>

        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>

        <!-- Lists the libraries and plugins that are behind; see docs/internals/contributing.md. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>versions-maven-plugin</artifactId>
          <version>2.21.0</version>
          <configuration>
            <ruleSet>
              <ignoreVersions>
                <ignoreVersion>
                  <type>regex</type>
                  <version>(?i).*[-.](alpha|beta|rc|cr|m|ea|pre|preview|snapshot)[-.]?\d*.*</version>
                </ignoreVersion>
              </ignoreVersions>
            </ruleSet>
          </configuration>
        </plugin>

        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <style>AOSP</style>
              </googleJavaFormat>
            </java>
            <upToDateChecking>
              <enabled>true</enabled>
            </upToDateChecking>
          </configuration>
        </plugin>

        <plugin>
          <artifactId>maven-checkstyle-plugin</artifactId>
          <version>3.6.0</version>
          <dependencies>
            <dependency>
              <groupId>com.puppycrawl.tools</groupId>
              <artifactId>checkstyle</artifactId>
              <version>${checkstyle.version}</version>
            </dependency>
          </dependencies>
          <configuration>
            <configLocation>${leme.root}/config/checkstyle.xml</configLocation>
            <propertyExpansion>leme.import-control=${leme.root}/config/${leme.import-control}</propertyExpansion>
            <includeTestSourceDirectory>true</includeTestSourceDirectory>
            <sourceDirectories>
              <sourceDirectory>${project.build.sourceDirectory}</sourceDirectory>
            </sourceDirectories>
            <violationSeverity>warning</violationSeverity>
            <logViolationsToConsole>true</logViolationsToConsole>
            <failOnViolation>true</failOnViolation>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>law</id>
            <phase>validate</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.9.6,4)</version>
                  <message>Build with ./mvnw: it brings the right Maven.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,26)</version>
                  <message>Leme is built on JDK 25: set JAVA_HOME, or start the build with ./leme, which looks for one.</message>
                </requireJavaVersion>
                <requirePluginVersions/>
                <banDuplicatePomDependencyVersions/>
                <dependencyConvergence/>
                <requireUpperBoundDeps/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>${leme.flatten}</flattenMode>
          <updatePomFile>true</updatePomFile>
        </configuration>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>process-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
          <execution>
            <id>flatten-clean</id>
            <phase>clean</phase>
            <goals>
              <goal>clean</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
      </plugin>

      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>format</id>
            <phase>validate</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <executions>
          <execution>
            <id>style</id>
            <phase>validate</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- What only other projects use, and a start of the servers should not wait for. -->
    <profile>
      <id>libraries</id>
      <activation>
        <property>
          <name>!leme.servers-only</name>
        </property>
      </activation>
      <modules>
        <module>client/shaded</module>
      </modules>
    </profile>
    <!-- -Dleme.fuzz.seconds=N runs each fuzz test for N seconds under Jazzer; see docs/internals/correctness.md. -->
    <profile>
      <id>fuzz</id>
      <activation>
        <property>
          <name>leme.fuzz.seconds</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>${jazzer.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- For the inner loop only: compiles and tests without Error Prone, NullAway and the style checks. -->
    <profile>
      <id>quick</id>
      <properties>
        <leme.errorprone>-parameters</leme.errorprone>
        <leme.errorprone.tests>-parameters</leme.errorprone.tests>
        <leme.lint>-Xlint:none</leme.lint>
        <leme.warnings-fail>false</leme.warnings-fail>
        <checkstyle.skip>true</checkstyle.skip>
        <enforcer.skip>true</enforcer.skip>
        <spotless.check.skip>true</spotless.check.skip>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <maven.source.skip>true</maven.source.skip>
      </properties>
    </profile>
  </profiles>
</project>
