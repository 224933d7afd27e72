<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!--
  Allowed imports in client/test. JUnit and the client libraries are optional: each is named only where it is needed, so
  that the rest works without it.
-->
<import-control pkg="io.leme.test">
  <allow pkg="java"/>
  <allow pkg="javax.net"/>
  <allow pkg="org.jspecify"/>
  <allow pkg="io.leme.test.fault"/>
  <subpackage name="fault">
    <file name="ChaosTest">
      <allow pkg="org.junit"/>
    </file>
  </subpackage>
  <file name="FaultSettings">
    <allow pkg="org.junit"/>
  </file>
  <file name="EnableLeme">
    <allow pkg="org.junit"/>
  </file>
  <file name="LemeExtension">
    <allow pkg="org.junit"/>
  </file>
  <file name="ResettingServer">
    <allow pkg="org.junit"/>
  </file>
  <file name="TestScope">
    <allow pkg="org.junit"/>
  </file>
  <file name="Fabric8Clients">
    <allow pkg="io.fabric8.kubernetes.client"/>
  </file>
  <file name="OfficialClients">
    <allow pkg="io.kubernetes.client"/>
  </file>
  <file name="StoreClients">
    <allow class="io.leme.client.LemeClient"/>
  </file>
</import-control>
