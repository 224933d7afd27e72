<?xml version="1.0"?>
<!DOCTYPE import-control PUBLIC
    "-//Checkstyle//DTD ImportControl Configuration 1.4//EN"
    "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!-- Who may import what in config/checkout, which the script compiles without Maven. -->
<import-control pkg="io.leme.checkout">
  <allow pkg="java"/>
  <allow pkg="javax.xml"/>
  <allow pkg="org.w3c.dom"/>
  <allow pkg="org.xml.sax"/>
  <allow pkg="io.leme.common.cli"/>
  <allow pkg="io.leme.bench.command"/>
  <allow pkg="io.leme.checkout"/>
  <allow class="org.jspecify.annotations.NullMarked"/>
</import-control>
