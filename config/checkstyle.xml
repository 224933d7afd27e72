<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Sizes, names and imports. The shape of the text is google-java-format's business. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="fileExtensions" value="java"/>

  <module name="FileLength">
    <property name="max" value="500"/>
  </module>
  <module name="LineLength">
    <property name="max" value="100"/>
    <property name="ignorePattern" value="^(import|package) |https?://"/>
  </module>
  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="RegexpMultiline">
    <property name="format" value="\n\n +return\b"/>
    <property name="message" value="No blank line before return"/>
  </module>
  <module name="SuppressWarningsFilter"/>

  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>

    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <!-- Constructors wire and records list their facts; both may need more. -->
    <module name="ParameterNumber">
      <property name="max" value="6"/>
      <property name="ignoreOverriddenMethods" value="true"/>
      <property name="tokens" value="METHOD_DEF"/>
    </module>
    <module name="ParameterNumber">
      <property name="id" value="ConstructorParameters"/>
      <property name="max" value="10"/>
      <property name="tokens" value="CTOR_DEF"/>
    </module>

    <!-- The layers. Tests may cross borders to see both sides. -->
    <module name="ImportControl">
      <property name="file" value="${leme.import-control}"/>
      <property name="path" value="[\\/]src[\\/]main[\\/].*$"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="OuterTypeFilename"/>
    <module name="OneTopLevelClass"/>
    <module name="NeedBraces"/>
    <module name="MissingOverride"/>
    <module name="EqualsHashCode"/>
    <module name="HideUtilityClassConstructor"/>
    <module name="FinalClass"/>
    <module name="VisibilityModifier">
      <property name="packageAllowed" value="true"/>
      <property name="allowPublicFinalFields" value="true"/>
    </module>

    <!-- A name says what the thing is, in whole words. -->
    <module name="TypeName">
      <property name="format" value="^(?!.*((?&lt;!Key|Trust)Manager|Helper|Helpers|Util|Utils|Impl)$)[A-Z][a-zA-Z0-9]*$"/>
      <message key="name.invalidPattern" value="''{0}'' says nothing: name a class for what it is, without Manager, Helper, Util or Impl"/>
    </module>
    <module name="ConstantName"/>
    <module name="PackageName">
      <property name="format" value="^io\.leme(\.[a-z][a-z0-9]*)+$"/>
    </module>
  </module>

  <!-- Every package of the product says what it is for; its tests share that essay. -->
  <module name="JavadocPackage"/>
  <module name="SuppressionSingleFilter">
    <property name="checks" value="JavadocPackage"/>
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
  </module>
  <!-- What Ratis and gRPC let nobody outside their own packages do; see docs/internals/ratis.md. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="PackageName|ImportControl"/>
    <property name="files" value="[\\/]org[\\/]apache[\\/]ratis[\\/]server[\\/](impl|raftlog|storage)[\\/]|[\\/]io[\\/]grpc[\\/]netty[\\/]"/>
  </module>
</module>
