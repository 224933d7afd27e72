<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in api-gateway/controllers. What is not allowed here is refused.
  Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.controllers">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="com.fasterxml.jackson"/>
  <allow pkg="io.leme.common"/>
  <allow pkg="io.leme.machinery"/>
  <allow pkg="io.leme.controllers.config"/>
  <allow pkg="io.leme.controllers.informer"/>
  <allow pkg="io.leme.controllers" local-only="true"/>

  <subpackage name="scheduler">
    <allow pkg="io.leme.controllers.scheduler"/>
  </subpackage>

  <subpackage name="certificate">
    <allow pkg="org.bouncycastle"/>
    <allow pkg="javax.crypto"/>
    <allow pkg="io.leme.controllers.owner"/>
  </subpackage>

  <subpackage name="disruption">
    <allow pkg="io.leme.controllers.disruption"/>
    <allow pkg="io.leme.controllers.owner"/>
  </subpackage>

  <subpackage name="job">
    <allow pkg="io.leme.controllers.job"/>
    <allow pkg="io.leme.controllers.owner"/>
  </subpackage>

  <subpackage name="volume">
    <allow pkg="io.leme.controllers.volume"/>
    <allow pkg="io.leme.controllers.owner"/>
  </subpackage>

  <subpackage name="(?!config|informer)[a-z]+" regex="true">
    <allow pkg="io.leme.controllers.owner"/>
  </subpackage>
</import-control>
