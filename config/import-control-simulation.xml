<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in api-gateway/simulation. What is not allowed here is refused.
  Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.simulation">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="com.fasterxml.jackson"/>
  <allow pkg="io.leme.common"/>
  <allow pkg="io.leme.machinery"/>
  <allow pkg="io.leme.simulation.config"/>
  <allow pkg="io.leme.controllers.config"/>
  <allow pkg="io.leme.controllers.informer"/>
  <allow pkg="io.leme.controllers.ipam"/>
  <allow pkg="io.leme.controllers" local-only="true"/>
  <allow pkg="io.leme.simulation" local-only="true"/>

  <subpackage name="node">
    <allow pkg="io.leme.controllers.nodelifecycle"/>
    <allow pkg="io.leme.controllers.scheduler"/>
    <allow pkg="io.leme.simulation.node"/>
  </subpackage>

  <subpackage name="metric">
    <allow pkg="io.leme.controllers.autoscaling"/>
  </subpackage>

  <subpackage name="network">
    <allow pkg="io.leme.simulation.network"/>
    <allow pkg="io.leme.simulation.node"/>
  </subpackage>

  <subpackage name="backend">
    <allow pkg="javax.crypto"/>
  </subpackage>
</import-control>
