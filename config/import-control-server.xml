<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in api-gateway/server. What is not allowed here is refused.
  Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.gateway">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="com.fasterxml.jackson"/>
  <allow pkg="io.leme.common"/>
  <allow pkg="io.leme.machinery"/>
  <allow pkg="io.leme.gateway.configfile"/>

  <!-- Assembles the gateway, from the store's client up to the port. -->
  <subpackage name="server">
    <allow pkg="io.netty.handler.ssl"/>
    <allow pkg="io.leme.client"/>
    <allow pkg="io.leme.gateway"/>
  </subpackage>

  <!-- Encryption at rest. Only `kms` speaks gRPC, to a plugin on a Unix socket. -->
  <subpackage name="encryption">
    <allow pkg="io.leme.gateway.config"/>
    <allow pkg="javax.crypto"/>
    <allow pkg="org.bouncycastle"/>
    <allow pkg="io.leme.gateway.storage" exact-match="true"/>
    <allow class="io.leme.gateway.storage.ValueTransformer.Plain"/>
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.encryption"/>

    <subpackage name="kms">
      <allow pkg="com.google.common"/>
      <allow pkg="com.google.protobuf"/>
      <allow pkg="io.grpc"/>
      <allow pkg="io.netty"/>
      <allow pkg="io.leme.wire.kms"/>
    </subpackage>
  </subpackage>

  <!-- The client for calls of other servers, which knows nothing of the gateway. -->
  <subpackage name="outbound">
    <allow pkg="io.netty"/>
    <allow pkg="jdk.net"/>
    <allow pkg="com.google.protobuf"/>
  </subpackage>

  <subpackage name="webhook">
    <allow pkg="io.leme.gateway.outbound"/>
  </subpackage>

  <subpackage name="kubeconfig">
    <allow pkg="io.leme.gateway.config"/>
    <allow pkg="io.leme.gateway.outbound"/>
    <allow pkg="io.leme.gateway.webhook"/>
  </subpackage>

  <subpackage name="audit">
    <allow pkg="io.leme.gateway.audit"/>
    <allow pkg="io.leme.gateway.config"/>
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.webhook"/>
  </subpackage>

  <subpackage name="inprocess">
    <allow class="io.leme.gateway.http.resource.ListDocument"/>
    <allow pkg="io.leme.gateway.audit"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.authz"/>
    <allow class="io.leme.gateway.http.filter.AuthorizationFilter"/>
    <allow pkg="io.leme.gateway.registry"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
  </subpackage>

  <!-- The only place that names the HTTP engine. -->
  <subpackage name="http">
    <allow pkg="io.leme.gateway.outbound"/>
    <allow pkg="com.linecorp.armeria"/>
    <allow pkg="io.netty"/>
    <allow pkg="org.reactivestreams"/>
    <allow pkg="com.google.protobuf"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.authz"/>
    <allow pkg="io.leme.gateway.flow"/>
    <allow pkg="io.leme.gateway.audit"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.kind"/>
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.config"/>
    <allow pkg="io.leme.gateway.aggregation"/>
    <allow class="io.leme.gateway.webhook.ConversionWarnings"/>
    <allow class="io.leme.gateway.webhook.ReviewWebhook"/>
    <allow pkg="io.leme.gateway.http"/>
  </subpackage>

  <!-- Faults for tests, between the handler chain and the resources. -->
  <subpackage name="fault">
    <allow pkg="io.leme.gateway.http" exact-match="true"/>
    <allow pkg="io.leme.gateway.http.request"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.storage" exact-match="true"/>
  </subpackage>

  <subpackage name="telemetry">
    <allow class="io.leme.gateway.outbound.DialObserver"/>
    <allow pkg="com.sun.management"/>
    <allow pkg="io.micrometer"/>
    <allow pkg="io.prometheus"/>
  </subpackage>

  <subpackage name="authn">
    <allow pkg="io.leme.gateway.webhook"/>
    <allow pkg="io.leme.gateway.authn"/>
  </subpackage>

  <subpackage name="openid">
    <allow pkg="io.leme.gateway.openid"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.cel"/>
    <allow pkg="io.leme.gateway.outbound"/>
  </subpackage>

  <subpackage name="authz">
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.authz"/>
    <allow pkg="io.leme.gateway.config"/>
    <subpackage name="config">
      <allow pkg="io.leme.gateway.admission"/>
      <allow pkg="io.leme.gateway.cel"/>
      <allow pkg="io.leme.gateway.kubeconfig"/>
      <allow class="io.leme.gateway.outbound.EgressProxy"/>
      <allow pkg="io.leme.gateway.webhook"/>
    </subpackage>

    <subpackage name="node">
      <allow class="io.leme.gateway.admission.pod.PodReferences"/>
      <allow pkg="io.leme.gateway.registry"/>
      <allow pkg="io.leme.gateway.storage" exact-match="true"/>
    </subpackage>

    <subpackage name="webhook">
      <allow pkg="io.leme.gateway.webhook"/>
    </subpackage>

    <!-- Roles and bindings are objects, which the engine reads and writes. -->
    <subpackage name="rbac">
      <disallow pkg="io.leme.gateway.storage.etcd"/>
      <allow pkg="io.leme.gateway.storage"/>
      <allow pkg="io.leme.gateway.admission"/>
      <allow pkg="io.leme.gateway.registry"/>
    </subpackage>
  </subpackage>

  <subpackage name="flow">
    <allow class="io.leme.gateway.authz.Action"/>
    <allow class="io.leme.gateway.kind.rules.StandardFlows"/>
    <allow pkg="io.leme.gateway.telemetry"/>
  </subpackage>

  <!-- The API group of the history, which reads the store's history through the client. -->
  <subpackage name="history">
    <allow pkg="io.leme.client"/>
    <allow pkg="io.leme.gateway.history"/>
    <allow class="io.leme.gateway.admission.pod.PodReferences"/>
    <allow class="io.leme.gateway.audit.AuditedObject"/>
    <allow class="io.leme.gateway.audit.RequestAudit"/>
    <allow pkg="io.leme.gateway.authz" exact-match="true"/>
    <allow pkg="io.leme.gateway.http" exact-match="true"/>
    <allow pkg="io.leme.gateway.http.request"/>
    <allow class="io.leme.gateway.http.filter.AuthorizationFilter"/>
    <allow pkg="io.leme.gateway.registry"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>

    <subpackage name="store">
      <allow class="io.leme.gateway.http.filter.SourceIps"/>
      <allow pkg="io.leme.gateway.outbound"/>
      <allow pkg="io.leme.gateway.telemetry"/>
    </subpackage>
  </subpackage>

  <!-- Applications' keys, which know namespaces and the store's client, but no kinds. -->
  <subpackage name="keys">
    <allow pkg="com.google.protobuf"/>
    <allow class="io.grpc.Drainable"/>
    <allow class="io.grpc.MethodDescriptor"/>
    <allow class="io.grpc.Status"/>
    <allow pkg="io.grpc.health"/>
    <allow pkg="io.leme.client"/>
    <allow pkg="io.leme.wire"/>
    <allow pkg="io.leme.gateway.keys"/>
    <allow class="io.leme.gateway.admission.pod.ResourceAmounts"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.authz" exact-match="true"/>
    <allow pkg="io.leme.gateway.http" exact-match="true"/>
    <allow pkg="io.leme.gateway.http.request"/>
    <allow class="io.leme.gateway.http.filter.AuthorizationFilter"/>
    <allow class="io.leme.gateway.http.filter.AuditIdFilter"/>
    <allow class="io.leme.gateway.http.filter.KeptDecisions"/>
    <allow class="io.leme.gateway.http.probe.VersionHandler"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow class="io.leme.gateway.storage.SpaceWatches"/>
    <allow class="io.leme.gateway.storage.etcd.WireCalls"/>
    <allow class="io.leme.gateway.storage.WriteAuthor"/>
    <allow pkg="com.google.common.cache"/>
  </subpackage>

  <!-- SubjectAccessReviews and the like, which answer a question instead of storing an object. -->
  <subpackage name="review">
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.authz"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.kind"/>
  </subpackage>

  <!-- Aggregated API servers, which `http.forward` asks on behalf of callers. -->
  <subpackage name="aggregation">
    <allow pkg="io.leme.gateway.outbound"/>
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.aggregation"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.webhook"/>
  </subpackage>

  <!-- The controllers of every gateway. -->
  <subpackage name="controller">
    <allow pkg="io.leme.gateway.config"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.kind"/>
    <allow pkg="io.leme.gateway.cel"/>
    <allow pkg="io.leme.gateway.controller"/>

    <subpackage name="flow">
      <allow pkg="io.leme.gateway.flow"/>
    </subpackage>
  </subpackage>

  <!-- What each kind adds to the engine. -->
  <subpackage name="kind">
    <allow class="io.leme.gateway.outbound.HttpUrl"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.cel"/>
    <allow pkg="io.leme.gateway.kind"/>

    <!-- Patterns of schemas are Go's. -->
    <subpackage name="custom">
      <allow pkg="com.google.re2j"/>
      <allow class="io.leme.gateway.config.Activity"/>
      <allow pkg="io.leme.gateway.webhook"/>
    </subpackage>
  </subpackage>

  <!-- The only place that names the expression language. -->
  <subpackage name="cel">
    <allow pkg="dev.cel"/>
    <allow pkg="com.google.common"/>
    <allow pkg="com.google.errorprone.annotations"/>
    <allow pkg="com.google.re2j"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.registry"/>
    <allow pkg="io.leme.gateway.cel"/>
  </subpackage>

  <!-- The resource engine: sees the store as an interface, never HTTP, the cache or a kind. -->
  <subpackage name="registry">
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.admission"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.registry"/>
  </subpackage>

  <subpackage name="admission">
    <allow pkg="io.leme.gateway.telemetry"/>
    <allow pkg="io.leme.gateway.authn"/>
    <allow pkg="io.leme.gateway.webhook"/>
    <allow pkg="io.leme.gateway.admission"/>
    <subpackage name="config">
      <allow pkg="io.leme.gateway.config"/>
      <allow pkg="io.leme.gateway.kubeconfig"/>
    </subpackage>
  </subpackage>

  <!-- Decorates a store with memory. -->
  <subpackage name="cache">
    <allow pkg="io.leme.gateway.cache"/>
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>
    <allow pkg="io.leme.gateway.telemetry"/>

    <!-- The only place that names RocksDB. -->
    <subpackage name="rocksdb">
      <allow pkg="org.rocksdb"/>
    </subpackage>
  </subpackage>

  <subpackage name="storage">
    <disallow pkg="io.leme.gateway.storage.etcd"/>
    <allow pkg="io.leme.gateway.storage"/>

    <!-- The only place in the storage that names the client. -->
    <subpackage name="etcd">
      <allow pkg="io.grpc" exact-match="true"/>
      <allow pkg="io.leme.client"/>
      <allow class="com.google.protobuf.CodedInputStream"/>
      <allow class="io.leme.wire.rpc.ResponseHeader"/>
      <allow class="io.leme.wire.rpc.WatchGrpc"/>
      <allow class="io.leme.gateway.config.HistoryRetention"/>
      <allow pkg="io.leme.gateway.storage.etcd"/>
      <allow pkg="io.leme.wire.space"/>
    </subpackage>
  </subpackage>
</import-control>
