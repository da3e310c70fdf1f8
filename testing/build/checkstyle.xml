<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="Checker">
  <property name="severity" value="warning"/>
  <module name="SuppressWarningsFilter"/>
  <module name="FileLength"><property name="max" value="600"/></module>
  <module name="FileTabCharacter"/>
  <module name="JavadocPackage"/>
  <module name="SuppressionSingleFilter"><property name="checks" value="JavadocPackage|MissingJavadocType"/><property name="files" value=".*[/\\]src[/\\]test[/\\].*"/></module>
  <module name="BeforeExecutionExclusionFileFilter"><property name="fileNamePattern" value="module\-info\.java$"/></module>
  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <module name="AvoidStarImport"/>
    <module name="RedundantImport"/>
    <module name="UnusedImports"/>
    <module name="IllegalCatch"><property name="illegalClassNames" value="java.lang.Error"/></module>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="HideUtilityClassConstructor"/>
    <module name="MissingSwitchDefault"><property name="severity" value="ignore"/></module>
    <module name="MethodLength"><property name="max" value="60"/><property name="countEmpty" value="false"/></module>
    <module name="ParameterNumber"><property name="max" value="8"/><property name="ignoreOverriddenMethods" value="true"/><property name="tokens" value="METHOD_DEF"/></module>
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="MissingJavadocType"><property name="scope" value="public"/></module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="System\.(out|err)\.print|printStackTrace\(\)"/>
      <property name="message" value="Services log; only the command line prints (suppress there with a reason)."/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="Thread\.sleep\("/>
      <property name="message" value="Wait for a condition, never for time."/>
      <property name="ignoreComments" value="true"/>
    </module>
  </module>
</module>
