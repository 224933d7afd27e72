<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in api-gateway. What is not allowed here is refused: a new arrow between two packages is
  drawn here first, and in ARCHITECTURE.md. Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.gateway">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <!-- Whatever takes memory for a request charges it. -->
  <allow pkg="io.leme.gateway.memory"/>

  <!-- The root wires: it may see everything. -->
  <allow pkg="io.leme" local-only="true"/>
  <allow pkg="com.linecorp.armeria" local-only="true"/>
  <allow pkg="io.netty" local-only="true"/>
  <allow pkg="io.micrometer" local-only="true"/>
  <allow pkg="ch.qos.logback" local-only="true"/>

  <!-- Assembles the gateway, from the store's client up to the port. -->
  <subpackage name="server">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.netty.handler.ssl"/>
    <allow pkg="io.leme.client"/>
    <allow pkg="io.leme.gateway"/>
  </subpackage>

  <!-- The commands of the launcher: the only place that may start a store in the same process. -->
  <subpackage name="cli">
    <allow pkg="io.leme.gateway"/>
    <allow pkg="io.leme.store"/>
  </subpackage>

  <!-- Pure values; imports nothing of ours. -->
  <subpackage name="meta">
    <disallow pkg="org.slf4j"/>
    <disallow pkg="io.leme.gateway.memory"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
  </subpackage>

  <subpackage name="config">
    <allow class="io.leme.gateway.codec.GoDuration"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.config"/>
  </subpackage>

  <subpackage name="memory">
    <allow pkg="io.leme.gateway.meta"/>
  </subpackage>

  <subpackage name="telemetry">
    <allow pkg="io.micrometer"/>
    <allow pkg="io.leme.gateway.telemetry"/>
  </subpackage>

  <!-- Keys and certificates. -->
  <subpackage name="pki">
    <allow pkg="org.bouncycastle"/>
    <allow pkg="javax.crypto"/>
    <allow pkg="io.leme.store.x509"/>
    <allow pkg="io.leme.gateway.pki"/>
  </subpackage>

  <!-- Bodies: JSON, YAML, Kubernetes protobuf. -->
  <subpackage name="codec">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="com.google.protobuf"/>
    <allow pkg="io.kubernetes.client.proto"/>
    <allow pkg="org.yaml.snakeyaml"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
  </subpackage>

  <subpackage name="storage">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>

    <!-- Objects on any key-value store with revisions. -->
    <subpackage name="keyed">
      <allow pkg="io.leme.gateway.watch"/>
    </subpackage>

    <!-- The only place that names the client. -->
    <subpackage name="etcd">
      <allow pkg="io.leme.client"/>
      <allow pkg="io.leme.gateway.storage.etcd"/>
    </subpackage>
  </subpackage>

  <subpackage name="watch">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.watch"/>
  </subpackage>

  <!-- Decorates a store with memory. -->
  <subpackage name="cache">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.watch"/>
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.cache"/>
  </subpackage>

  <subpackage name="authn">
    <allow pkg="io.leme.gateway.webhook"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.pki"/>
    <allow pkg="io.leme.gateway.authn"/>
  </subpackage>

  <subpackage name="authz">
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.authz"/>

    <subpackage name="node">
      <allow pkg="com.fasterxml.jackson"/>
      <allow class="io.leme.gateway.admission.node.PodReferences"/>
      <allow pkg="io.leme.gateway.registry"/>
    </subpackage>

    <subpackage name="webhook">
      <allow pkg="com.fasterxml.jackson"/>
      <allow pkg="io.leme.gateway.webhook"/>
    </subpackage>

    <!-- Roles and bindings are objects, which the engine reads and writes. -->
    <subpackage name="rbac">
      <allow pkg="com.fasterxml.jackson"/>
      <allow pkg="io.leme.gateway.codec"/>
      <disallow pkg="io.leme.gateway.storage.etcd"/>
      <allow pkg="io.leme.gateway.storage"/>
      <allow pkg="io.leme.gateway.admission"/>
      <allow pkg="io.leme.gateway.registry"/>
    </subpackage>
  </subpackage>

  <subpackage name="admission">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.webhook"/>
    <allow class="io.leme.gateway.placement.ContainerAmounts"/>
    <allow class="io.leme.gateway.placement.Toleration"/>
    <allow pkg="io.leme.gateway.admission"/>
    <subpackage name="certificate">
      <allow pkg="io.leme.gateway.pki"/>
    </subpackage>
  </subpackage>

  <!-- Calls the HTTPS servers of others. -->
  <subpackage name="webhook">
    <allow pkg="io.leme.gateway.pki"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.codec"/>
    <allow pkg="io.leme.gateway.webhook"/>
  </subpackage>

  <subpackage name="flow">
    <allow pkg="io.leme.gateway.codec"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow class="io.leme.gateway.authz.Action"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.flow"/>
  </subpackage>

  <subpackage name="audit">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.audit"/>
  </subpackage>

  <!-- The resource engine: sees the store as an interface, never HTTP, never the cache. -->
  <subpackage name="registry">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.watch"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.registry"/>

    <subpackage name="kind">
      <allow class="io.leme.gateway.flow.StandardFlows"/>
      <allow pkg="io.leme.gateway.pki"/>
    </subpackage>
    <!-- Rules of custom kinds: the only place that names the expression language. -->
    <subpackage name="cel">
      <allow pkg="dev.cel"/>
      <allow pkg="com.google.common"/>
      <allow pkg="com.google.errorprone.annotations"/>
      <allow pkg="com.google.re2j"/>
    </subpackage>
    <!-- Patterns of schemas are Go's. -->
    <subpackage name="custom">
      <allow pkg="com.google.re2j"/>
      <allow pkg="io.leme.gateway.webhook"/>
    </subpackage>
  </subpackage>

  <subpackage name="clock"/>

  <!-- All that the components of a cluster with simulated nodes see of the gateway. -->
  <subpackage name="apiclient">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <allow class="io.leme.gateway.authn.User"/>
  </subpackage>

  <subpackage name="informer|placement|scheduler|node" regex="true">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <allow class="io.leme.gateway.authn.User"/>
    <allow class="io.leme.gateway.config.SimulationSettings"/>
    <allow pkg="io.leme.gateway.clock"/>
    <allow pkg="io.leme.gateway.apiclient"/>
    <allow pkg="io.leme.gateway.informer"/>
    <allow pkg="io.leme.gateway.placement"/>
    <allow pkg="io.leme.gateway.scheduler"/>
    <allow pkg="io.leme.gateway.node"/>
  </subpackage>

  <!-- Controllers that run in every gateway use the registry, those of a cluster with nodes the API client. -->
  <subpackage name="controller">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <allow pkg="io.leme.gateway.pki"/>
    <allow class="io.leme.gateway.authn.User"/>
    <allow pkg="io.leme.gateway.config"/>
    <allow pkg="io.leme.gateway.clock"/>
    <allow pkg="io.leme.gateway.apiclient"/>
    <allow pkg="io.leme.gateway.informer"/>
    <allow pkg="io.leme.gateway.placement"/>
    <allow pkg="io.leme.gateway.controller"/>
    <disallow pkg="io.leme.gateway.storage.etcd" local-only="true"/>
    <allow pkg="io.leme.gateway.storage" local-only="true"/>
    <allow pkg="io.leme.gateway.watch" local-only="true"/>
    <allow pkg="io.leme.gateway.admission" local-only="true"/>
    <allow pkg="io.leme.gateway.registry" local-only="true"/>

    <subpackage name="garbage|flow" regex="true">
      <disallow pkg="io.leme.gateway.storage.etcd"/>
      <allow pkg="io.leme.gateway.storage"/>
      <allow pkg="io.leme.gateway.watch"/>
      <allow pkg="io.leme.gateway.admission"/>
      <allow pkg="io.leme.gateway.registry"/>
      <allow pkg="io.leme.gateway.flow"/>
    </subpackage>

    <subpackage name="certificate">
      <allow pkg="org.bouncycastle"/>
      <allow pkg="javax.crypto"/>
    </subpackage>
  </subpackage>

  <!-- SubjectAccessReviews and the like, which answer a question instead of storing an object. -->
  <subpackage name="review">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.authz"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.review"/>
  </subpackage>

  <!-- Aggregated API servers, which `http.forward` asks on behalf of callers. -->
  <subpackage name="aggregation">
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <allow pkg="io.leme.gateway.pki"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.webhook"/>
    <allow pkg="io.leme.gateway.aggregation"/>
  </subpackage>

  <!-- The only place that names the HTTP engine. -->
  <subpackage name="http">
    <allow pkg="com.linecorp.armeria"/>
    <allow pkg="io.netty"/>
    <allow pkg="org.reactivestreams"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="com.google.protobuf"/>
    <allow pkg="io.leme.gateway.meta"/>
    <allow pkg="io.leme.gateway.codec"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.watch"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.authz"/>
    <allow pkg="io.leme.gateway.flow"/>
    <allow pkg="io.leme.gateway.audit"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.config"/>
    <allow pkg="io.leme.gateway.aggregation"/>
    <allow pkg="io.leme.gateway.http"/>
  </subpackage>
</import-control>
