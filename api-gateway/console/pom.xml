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

  <artifactId>leme-gateway-console</artifactId>

  <name>Leme console</name>
  <description>The static files of the console in the browser.</description>

  <properties>
    <leme.module>io.leme.console</leme.module>
    <!-- The versions in package.json, against which the sources are checked. -->
    <!-- Not the newest WebJar. The later ones, up to 10.28.0, let JSON pass as an element
         (CVE-2026-22028). Move on when there is one of 10.28.2 or later. -->
    <preact.version>10.26.4</preact.version>
    <uplot.version>1.6.30</uplot.version>
  </properties>

  <build>
    <plugins>
      <!-- The libraries come from Maven Central, so that the build needs no Node.js. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>preact</artifactId>
                  <version>${preact.version}</version>
                  <includes>**/dist/preact.module.js,**/dist/hooks.module.js,**/${preact.version}/LICENSE</includes>
                  <fileMappers>
                    <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.RegExpFileMapper">
                      <pattern>^.*/dist/</pattern>
                      <replacement>io/leme/console/lib/</replacement>
                    </fileMapper>
                    <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.RegExpFileMapper">
                      <pattern>^.*/webjars/([^/]+)/[^/]+/LICENSE$</pattern>
                      <replacement>META-INF/LICENSE-$1</replacement>
                    </fileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <version>${uplot.version}</version>
                  <includes>**/dist/uPlot.esm.js,**/dist/uPlot.min.css,**/${uplot.version}/LICENSE</includes>
                  <fileMappers>
                    <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.RegExpFileMapper">
                      <pattern>^.*/dist/</pattern>
                      <replacement>io/leme/console/lib/</replacement>
                    </fileMapper>
                    <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.RegExpFileMapper">
                      <pattern>^.*/webjars/([^/]+)/[^/]+/LICENSE$</pattern>
                      <replacement>META-INF/LICENSE-$1</replacement>
                    </fileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
