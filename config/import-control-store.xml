<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Who may import what in raft-store. What is not allowed here is refused: a new arrow between two packages is
  drawn here first. Rules of a package hold for its subpackages too, unless local-only.
-->
<import-control pkg="io.leme.store">
  <allow pkg="java"/>
  <allow pkg="javax.naming"/>
  <allow pkg="javax.net"/>
  <allow pkg="javax.security"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="org.slf4j"/>
  <allow pkg="io.leme.common"/>
  <allow pkg="io.leme.store.base"/>
  <allow pkg="io.leme.store.error"/>
  <allow pkg="io.leme.store.fairness"/>

  <!-- The root wires: it may see everything. -->
  <allow pkg="io.leme" local-only="true"/>
  <allow pkg="io.grpc" local-only="true"/>
  <allow pkg="io.netty" local-only="true"/>
  <allow pkg="io.micrometer" local-only="true"/>
  <allow pkg="ch.qos.logback" local-only="true"/>
  <allow pkg="sun.misc" local-only="true"/>

  <!-- Knows nobody. -->
  <subpackage name="base">
    <disallow pkg="io.leme.store.error"/>
    <disallow pkg="org.slf4j"/>
    <allow pkg="io.leme.store.base"/>
  </subpackage>

  <subpackage name="fairness">
    <allow class="io.leme.store.command.LimitedSpace"/>
  </subpackage>

  <subpackage name="net">
    <allow pkg="io.netty"/>
    <allow pkg="io.leme.store.net"/>
  </subpackage>

  <subpackage name="error">
    <disallow pkg="org.slf4j"/>
    <allow pkg="io.leme.store.error"/>
  </subpackage>

  <subpackage name="tls">
    <!-- Generated certificates are written durably. -->
    <allow class="io.leme.store.storage.StorageException"/>
    <disallow pkg="io.leme.store.error"/>
    <allow pkg="org.bouncycastle"/>
    <allow pkg="io.leme.store.tls"/>
  </subpackage>

  <subpackage name="config">
    <allow pkg="org.yaml.snakeyaml"/>
    <allow pkg="io.leme.store.tls"/>
    <allow class="io.leme.store.storage.StorageException"/>
    <allow class="io.leme.store.storage.files.LogDirectory"/>
    <allow pkg="io.leme.store.config"/>
  </subpackage>

  <!-- The only place that names the metrics library. -->
  <subpackage name="telemetry">
    <allow pkg="io.micrometer"/>
    <!-- The log as JSON. -->
    <allow pkg="ch.qos.logback"/>
    <allow pkg="com.fasterxml.jackson.core"/>
    <allow pkg="io.leme.store.telemetry"/>
  </subpackage>

  <!-- The only place that names OpenTelemetry. -->
  <subpackage name="tracing">
    <allow pkg="io.opentelemetry"/>
    <allow class="io.leme.store.config.MemberSettings.Tracing"/>
    <allow pkg="io.leme.store.telemetry"/>
    <allow pkg="io.leme.store.tracing"/>
  </subpackage>

  <!-- Values and their bytes: no clock, no chance, no thread. -->
  <subpackage name="command">
    <disallow pkg="org.slf4j"/>
    <disallow pkg="java.time"/>
    <disallow pkg="java.security"/>
    <disallow pkg="java.util.concurrent"/>
    <disallow pkg="java.util.random"/>
    <disallow class="java.util.Random"/>
    <disallow class="java.util.Timer"/>
    <disallow class="java.util.UUID"/>
    <allow pkg="io.leme.store.command"/>
  </subpackage>

  <subpackage name="storage">
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store.storage"/>

    <!-- The only place that names RocksDB. -->
    <subpackage name="rocksdb">
      <allow pkg="org.rocksdb"/>
      <allow pkg="io.leme.store.telemetry"/>
      <allow pkg="io.leme.store.storage.rocksdb"/>
    </subpackage>
  </subpackage>

  <subpackage name="mvcc">
    <allow pkg="io.leme.store.command"/>
    <allow pkg="io.leme.store.lease"/>
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store.storage"/>
    <allow pkg="io.leme.store.lease"/>
    <allow pkg="io.leme.store.mvcc"/>
  </subpackage>

  <subpackage name="lease">
    <allow pkg="io.leme.store.command"/>
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store.storage"/>
    <allow pkg="io.leme.store.lease"/>
  </subpackage>

  <subpackage name="auth">
    <!-- Hashes of passwords. -->
    <allow pkg="org.bouncycastle.crypto.generators"/>
    <!-- Tokens that are signed. -->
    <allow pkg="javax.crypto"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.store.command"/>
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store.storage"/>
    <allow pkg="io.leme.store.auth"/>
  </subpackage>

  <!-- A pure function of state and envelope: no clock, no chance, no executor, no setting. -->
  <subpackage name="apply">
    <disallow pkg="java.time"/>
    <disallow class="java.security.SecureRandom"/>
    <disallow pkg="java.util.random"/>
    <disallow class="java.util.Random"/>
    <disallow class="java.util.Timer"/>
    <disallow class="java.util.UUID"/>
    <disallow class="java.util.concurrent.ThreadLocalRandom"/>
    <disallow class="java.util.concurrent.Executor"/>
    <disallow class="java.util.concurrent.ExecutorService"/>
    <disallow class="java.util.concurrent.Executors"/>
    <disallow class="java.util.concurrent.ScheduledExecutorService"/>
    <allow pkg="io.leme.store.command"/>
    <allow pkg="io.leme.store.mvcc"/>
    <allow pkg="io.leme.store.lease"/>
    <allow pkg="io.leme.store.auth"/>
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store.storage"/>
    <allow pkg="io.leme.store.consensus"/>
    <allow pkg="io.leme.store.apply"/>
  </subpackage>

  <subpackage name="consensus">
    <allow pkg="io.leme.store.command"/>
    <!-- Proposals know the stages of their way. -->
    <allow pkg="io.leme.store.telemetry"/>
    <allow pkg="io.leme.store.consensus"/>
  </subpackage>

  <!-- Implements `consensus`. The only place that names Ratis; only bytes cross its border. -->
  <subpackage name="ratis">
    <allow pkg="org.apache.ratis"/>
    <allow pkg="io.leme.store.telemetry"/>
    <allow pkg="io.leme.store.consensus"/>
    <allow pkg="io.leme.store.ratis"/>

    <subpackage name="transport">
      <allow pkg="io.netty"/>
      <allow pkg="io.leme.store.net"/>
    </subpackage>
  </subpackage>

  <subpackage name="watch">
    <allow pkg="io.leme.store.command"/>
    <allow pkg="io.leme.store.mvcc"/>
    <allow pkg="io.leme.store.apply"/>
    <allow pkg="io.leme.store.telemetry"/>
    <allow pkg="io.leme.store.watch"/>
  </subpackage>

  <!-- One class per noun, between the wire and the state. -->
  <subpackage name="service">
    <allow pkg="io.leme.store.command"/>
    <allow pkg="io.leme.store.mvcc"/>
    <allow pkg="io.leme.store.apply"/>
    <allow pkg="io.leme.store.lease"/>
    <allow pkg="io.leme.store.auth"/>
    <allow pkg="io.leme.store.watch"/>
    <allow pkg="io.leme.store.consensus"/>
    <!-- Backups are files. -->
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store.storage"/>
    <allow pkg="io.leme.store.config"/>
    <allow pkg="io.leme.store.telemetry"/>
    <allow pkg="io.leme.store.service"/>
  </subpackage>

  <!-- Files of states, without a member that runs. -->
  <subpackage name="offline">
    <allow pkg="io.leme.store.command"/>
    <allow pkg="io.leme.store.mvcc"/>
    <allow pkg="io.leme.store.apply"/>
    <allow pkg="io.leme.store.lease"/>
    <allow pkg="io.leme.store.auth"/>
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store.storage"/>
    <allow pkg="io.leme.store.config"/>
    <allow pkg="io.leme.store.offline"/>

    <!-- Pages, not rows. -->
    <subpackage name="bolt">
      <disallow pkg="io.leme.store.storage"/>
      <disallow pkg="io.leme.store.mvcc"/>
    </subpackage>

    <!-- The messages in etcd's rows. -->
    <subpackage name="etcd">
      <allow pkg="com.google.protobuf"/>
      <allow pkg="com.fasterxml.jackson.databind"/>
      <allow pkg="io.leme.wire.kv"/>
      <allow pkg="io.leme.wire.auth"/>
    </subpackage>
  </subpackage>

  <!-- The continuous archive. -->
  <subpackage name="archive">
    <allow pkg="io.leme.store.archive.bucket"/>

    <!-- The only place that names the AWS SDK. -->
    <subpackage name="bucket">
      <allow pkg="software.amazon.awssdk"/>
      <allow class="javax.xml.stream.XMLStreamException"/>
    </subpackage>

    <subpackage name="restore">
      <allow pkg="io.leme.store.command"/>
      <allow pkg="io.leme.store.mvcc"/>
      <allow pkg="io.leme.store.apply"/>
      <allow pkg="io.leme.store.consensus"/>
      <disallow pkg="io.leme.store.storage.rocksdb"/>
      <allow pkg="io.leme.store.storage"/>
      <allow pkg="io.leme.store.offline"/>
      <allow pkg="io.leme.store.archive.format"/>
      <allow pkg="io.leme.store.archive.restore"/>
    </subpackage>

    <!-- The only place that names Zstandard and Tink. -->
    <subpackage name="format">
      <allow pkg="com.google.crypto.tink"/>
      <!-- Its other classes are used through Zstandard, which says why. -->
      <allow class="com.github.luben.zstd.util.ZstdVersion"/>
      <allow class="io.leme.store.storage.CorruptionException"/>
      <allow class="io.leme.store.storage.StorageException"/>
      <allow pkg="io.leme.store.consensus"/>
      <allow pkg="io.leme.store.storage.files"/>
      <allow pkg="io.leme.store.archive.format"/>
    </subpackage>

    <subpackage name="writer">
      <allow pkg="io.leme.store.consensus"/>
      <allow pkg="io.leme.store.storage.files"/>
      <allow pkg="io.leme.store.telemetry"/>
      <allow pkg="io.leme.store.archive.format"/>
      <allow pkg="io.leme.store.archive.writer"/>
    </subpackage>
  </subpackage>

  <!-- A client of another cluster, between the services and the log. -->
  <subpackage name="follow">
    <allow pkg="io.grpc"/>
    <allow pkg="com.google.protobuf"/>
    <allow pkg="io.leme.wire"/>
    <disallow pkg="io.leme.store.storage.rocksdb"/>
    <allow pkg="io.leme.store"/>
  </subpackage>

  <!-- Wires a member: it may see every other package. -->
  <subpackage name="server">
    <allow pkg="io.leme.store"/>
  </subpackage>

  <!-- Helpers of the main classes. -->
  <subpackage name="cli">
    <!-- Watches the memory of the process, and the log for its errors. -->
    <allow pkg="com.sun.management"/>
    <allow pkg="ch.qos.logback"/>
    <allow pkg="io.leme.store"/>
  </subpackage>

  <!-- With `follow`, the only place that names gRPC and generated classes. -->
  <subpackage name="rpc">
    <!-- Reads the common name of a certificate. -->
    <allow pkg="javax.naming"/>
    <allow pkg="io.grpc"/>
    <allow pkg="io.netty"/>
    <allow pkg="io.leme.store.net"/>
    <allow pkg="com.google.protobuf"/>
    <allow pkg="com.fasterxml.jackson"/>
    <allow pkg="io.leme.store.tls"/>
    <allow pkg="io.leme.wire"/>
    <allow pkg="io.leme.store.command"/>
    <allow pkg="io.leme.store.mvcc"/>
    <!-- The client's side of a restore into a running store. -->
    <allow class="io.leme.store.offline.prefix.TargetStore"/>
    <!-- Members are shown as they are recorded. -->
    <allow class="io.leme.store.apply.MemberRecord"/>
    <allow pkg="io.leme.store.lease"/>
    <allow pkg="io.leme.store.auth"/>
    <allow pkg="io.leme.store.watch"/>
    <allow pkg="io.leme.store.consensus"/>
    <allow pkg="io.leme.store.service"/>
    <allow pkg="io.leme.store.config"/>
    <allow pkg="io.leme.store.telemetry"/>
    <allow pkg="io.leme.store.rpc"/>
  </subpackage>
</import-control>
