<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in raft-store/common. What is not allowed here is refused.
  Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.common">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="io.leme.common.lifecycle"/>

  <subpackage name="etcdjson">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="com.google.protobuf"/>
    <allow pkg="io.grpc" exact-match="true"/>
    <allow pkg="io.grpc.MethodDescriptor"/>
    <allow pkg="io.leme.wire"/>
  </subpackage>

  <subpackage name="direct">
    <allow pkg="io.grpc" exact-match="true"/>
  </subpackage>

  <subpackage name="http2">
    <allow pkg="io.netty"/>
  </subpackage>

  <subpackage name="jwt">
    <allow pkg="io.leme.common.digest"/>
    <allow pkg="com.nimbusds.jose"/>
    <allow pkg="javax.crypto"/>
    <allow pkg="com.fasterxml.jackson"/>
  </subpackage>

  <subpackage name="pem">
    <allow pkg="org.bouncycastle"/>
  </subpackage>

  <subpackage name="process">
    <allow pkg="ch.qos.logback"/>
    <allow pkg="com.sun.management"/>
  </subpackage>

  <subpackage name="protobuf">
    <allow pkg="com.google.protobuf"/>
  </subpackage>

  <subpackage name="recipe">
    <allow pkg="com.google.protobuf"/>
    <allow pkg="io.leme.wire"/>
  </subpackage>

  <subpackage name="rocksdb">
    <allow pkg="io.leme.common.file"/>
    <allow pkg="org.rocksdb"/>
  </subpackage>

  <subpackage name="cli">
    <allow pkg="io.leme.common.syntax"/>
  </subpackage>

  <subpackage name="time">
    <allow pkg="io.leme.common.syntax"/>
  </subpackage>

  <subpackage name="tls">
    <allow pkg="org.bouncycastle"/>
    <allow pkg="io.leme.common.pem"/>
  </subpackage>

  <subpackage name="x509">
    <allow pkg="org.bouncycastle"/>
    <allow pkg="io.leme.common.x509"/>
  </subpackage>
</import-control>
