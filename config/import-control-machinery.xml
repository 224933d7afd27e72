<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in api-gateway/machinery. What is not allowed here is refused.
  Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.machinery">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="com.fasterxml.jackson"/>
  <allow pkg="io.leme.common"/>
  <allow pkg="io.leme.machinery.meta"/>

  <!-- Pure values. -->
  <subpackage name="meta">
    <disallow pkg="org.slf4j"/>
  </subpackage>

  <!-- Bodies: JSON, YAML, Kubernetes protobuf. -->
  <subpackage name="codec">
    <allow pkg="com.google.protobuf"/>
    <allow pkg="org.yaml.snakeyaml"/>
    <allow pkg="io.leme.machinery.memory"/>
    <allow pkg="io.leme.machinery.codec"/>
  </subpackage>

  <subpackage name="memory">
    <allow pkg="io.leme.machinery.audit"/>
  </subpackage>

  <subpackage name="pki">
    <allow pkg="org.bouncycastle"/>
    <allow pkg="javax.crypto"/>
    <allow pkg="io.leme.machinery.pki"/>
  </subpackage>

  <subpackage name="workqueue">
    <allow pkg="io.leme.machinery.clock"/>
  </subpackage>

  <subpackage name="apiclient|placement" regex="true">
    <allow pkg="io.leme.machinery.codec"/>
    <allow pkg="io.leme.machinery.apiclient"/>
    <allow pkg="io.leme.machinery.view"/>
  </subpackage>
</import-control>
