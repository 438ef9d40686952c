<?xml version="1.0" encoding="UTF-8"?>
<!-- Prints the totals of the unit and integration tests that this build has run in all modules. The server's pom calls it. -->
<project name="totals" default="totals">

  <!-- counts the elements with this name in the folders' reports, without the reports of earlier builds -->
  <macrodef name="count">
    <attribute name="property"/>
    <attribute name="element"/>
    <attribute name="folder"/>
    <sequential>
      <resourcecount property="@{property}">
        <tokens>
          <concat encoding="UTF-8">
            <fileset dir="@{folder}" includes="TEST-*.xml" erroronmissingdir="false">
              <date datetime="${build.start}" pattern="yyyy-MM-dd'T'HH:mm:ssX" when="after"/>
            </fileset>
            <filterchain><linecontainsregexp><regexp pattern="^ {2,4}&lt;(@{element})[ />]"/></linecontainsregexp></filterchain>
          </concat>
        </tokens>
      </resourcecount>
    </sequential>
  </macrodef>

  <target name="totals">
    <count property="unit" element="testcase" folder="${unit.reports}"/>
    <count property="unit.failed" element="failure|error" folder="${unit.reports}"/>
    <count property="integration" element="testcase" folder="${it.reports}"/>
    <count property="integration.failed" element="failure|error" folder="${it.reports}"/>
    <echo level="info">Totals: ${unit} unit tests (${unit.failed} failed), ${integration} integration tests (${integration.failed} failed)</echo>
  </target>

  <target name="require-a-unit-test">
    <count property="unit" element="testcase" folder="${unit.reports}"/>
    <fail message="No unit test matches -Dtest=${test}"><condition><equals arg1="${unit}" arg2="0"/></condition></fail>
  </target>
</project>
