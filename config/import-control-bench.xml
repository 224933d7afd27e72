<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  bench may see all of Leme; what measures stays free of other frameworks.
-->
<import-control pkg="io.leme.bench">
  <allow pkg="java"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="io.leme"/>
  <allow pkg="org.HdrHistogram"/>
  <allow pkg="org.openjdk.jmh"/>
  <allow pkg="com.fasterxml.jackson"/>
  <allow pkg="io.grpc"/>
  <allow pkg="io.netty"/>
  <allow pkg="com.google.protobuf"/>
  <allow pkg="ch.qos.logback"/>

  <!-- The script compiles it without Maven. -->
  <subpackage name="command" strategyOnMismatch="disallowed">
    <allow pkg="java"/>
    <allow pkg="io.leme.common.cli"/>
    <allow pkg="io.leme.launcher.command"/>
    <allow class="org.jspecify.annotations.NullMarked"/>
  </subpackage>

  <subpackage name="micro">
    <allow pkg="com.sun.management"/>
    <allow pkg="org.apache.ratis"/>
  </subpackage>
</import-control>
