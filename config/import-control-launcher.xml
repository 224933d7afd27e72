<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in api-gateway/launcher. What is not allowed here is refused.
  Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.launcher">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="io.leme.common"/>
  <allow pkg="io.leme.machinery"/>
  <allow pkg="io.leme.gateway.config"/>
  <allow class="io.leme.gateway.kind.network.allocation.AddressRange"/>
  <allow class="io.leme.gateway.outbound.HttpUrl"/>
  <allow class="io.leme.gateway.server.AdvertisedAddress"/>
  <allow pkg="io.leme.controllers.config"/>
  <allow pkg="io.leme.simulation.config"/>
  <allow pkg="io.leme.launcher.command"/>
  <allow pkg="io.leme.launcher.flag"/>
  <allow pkg="io.leme" local-only="true"/>
  <allow pkg="ch.qos.logback" local-only="true"/>

  <!-- The only place that may start a store in the same process. -->
  <subpackage name="cli">
    <allow pkg="io.leme"/>
    <allow pkg="ch.qos.logback"/>
    <!-- The warm-up waits for idle processors, and is a client of the API. -->
    <allow class="com.sun.management.OperatingSystemMXBean"/>
    <allow class="com.fasterxml.jackson.databind.JsonNode"/>
  </subpackage>

  <!-- Reads the YAML file of the flags. -->
  <subpackage name="flag">
    <allow class="com.fasterxml.jackson.databind.JsonNode"/>
    <allow pkg="io.leme.gateway.configfile"/>
  </subpackage>

  <!-- Clients of the HTTP API, which share only pure code with the server. -->
  <subpackage name="terminal">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.history.diff"/>
    <!-- `leme top` may ask the store itself. -->
    <allow pkg="io.leme.client"/>
    <allow pkg="io.leme.gateway.history.store"/>
    <allow pkg="io.leme.gateway.configfile"/>
    <allow pkg="io.leme.gateway.kubeconfig"/>
    <allow pkg="io.leme.gateway.outbound"/>
    <!-- The credentials of a kubeconfig. -->
    <allow class="io.leme.gateway.webhook.WebhookUser"/>
    <allow class="io.leme.gateway.webhook.WebhookClient.AuthorizationHeader"/>
    <allow pkg="io.leme.launcher.terminal"/>
    <!-- Serves the console of a store. -->
    <subpackage name="console">
      <allow pkg="io.leme.gateway.http"/>
    </subpackage>
  </subpackage>

  <!-- The script compiles it without Maven. -->
  <subpackage name="command" strategyOnMismatch="disallowed">
    <allow pkg="java"/>
    <allow pkg="io.leme.common.cli"/>
    <allow class="org.jspecify.annotations.NullMarked"/>
  </subpackage>

  <subpackage name="machine">
    <allow pkg="javax.crypto"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.client"/>
    <allow pkg="io.leme.gateway"/>
    <allow pkg="io.leme.launcher.machine"/>
  </subpackage>

  <subpackage name="cluster">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway"/>
    <allow pkg="io.leme.controllers"/>
    <allow pkg="io.leme.simulation"/>
  </subpackage>
</import-control>
