<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!-- Who may import what in config/testbed: no server, because the tests of the servers use it. -->
<import-control pkg="io.leme.testbed">
  <allow pkg="java"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="org.HdrHistogram"/>
  <allow pkg="com.fasterxml.jackson"/>
  <allow pkg="com.google.protobuf"/>
  <allow pkg="io.grpc"/>
  <allow pkg="io.netty"/>
  <allow pkg="io.leme.testbed"/>
  <allow pkg="io.leme.wire"/>
  <allow pkg="io.leme.common"/>
  <allow pkg="io.leme.machinery"/>
  <allow pkg="io.leme.gateway.configfile"/>
  <allow pkg="io.leme.gateway.kubeconfig"/>
</import-control>
