<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!--
  Rules for Java files that are not in unlinted.txt. They leave out what javac -Xlint reports, such
  as fall-through and equals without hashCode, and what other house tests check.
-->
<module name="Checker">
  <property name="localeLanguage" value="en"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="TreeWalker">
    <!-- Probable faults -->
    <module name="AvoidDoubleBraceInitialization"/>
    <module name="CovariantEquals"/>
    <module name="EmptyBlock">
      <property name="option" value="text"/>
    </module>
    <!-- A comment in the block says why the exception is ignored. -->
    <module name="EmptyCatchBlock"/>
    <module name="EmptyStatement"/>
    <module name="InnerAssignment"/>
    <module name="ModifiedControlVariable"/>
    <module name="NeedBraces"/>
    <module name="PatternVariableAssignment"/>
    <module name="StringLiteralEquality"/>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\.to(Lower|Upper)Case\(\)"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="The result depends on the locale: pass Locale.ROOT."/>
    </module>

    <!-- Code without effect -->
    <module name="RedundantImport"/>
    <module name="SimplifyBooleanExpression"/>
    <module name="SimplifyBooleanReturn"/>
    <module name="UnnecessaryNullCheckWithInstanceOf"/>
    <module name="UnusedImports"/>
    <!-- In Java 21 each pattern must have a name. -->
    <module name="UnusedLocalVariable">
      <property name="jdkVersion" value="21"/>
    </module>

    <!-- Imports: static ones first, each group in ASCII order -->
    <module name="AvoidStarImport"/>
    <module name="CustomImportOrder">
      <property name="customImportOrderRules" value="STATIC###THIRD_PARTY_PACKAGE"/>
      <property name="sortImportsInGroupAlphabetically" value="true"/>
    </module>

    <!-- Names and layout -->
    <module name="ConstantName"/>
    <module name="LocalVariableName"/>
    <module name="MemberName"/>
    <module name="MethodName"/>
    <module name="ParameterName"/>
    <module name="TypeName"/>
    <module name="LeftCurly"/>
    <module name="RightCurly"/>
    <module name="ModifierOrder"/>
    <module name="MultipleVariableDeclarations"/>
    <module name="OneStatementPerLine"/>
    <module name="OneTopLevelClass"/>
    <module name="UpperEll"/>
    <module name="WhitespaceAfter"/>
  </module>
</module>
