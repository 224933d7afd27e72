<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!-- Who may import what in config/fixtures: nothing of ours, because the tests of all modules use it. -->
<import-control pkg="io.leme.fixtures">
  <allow pkg="java"/>
  <allow pkg="javax.tools"/>
  <allow pkg="com.sun.management"/>
  <allow pkg="io.netty"/>
  <allow pkg="net.bytebuddy.agent"/>
  <allow pkg="org.jetbrains.kotlinx.lincheck"/>
  <allow pkg="org.jetbrains.lincheck"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.junit.jupiter.api"/>
  <allow pkg="org.junit.platform"/>
  <allow pkg="io.leme.fixtures"/>
</import-control>
