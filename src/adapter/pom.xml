<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.justonce</groupId>
    <artifactId>justonce-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>justonce-adapter</artifactId>
  <name>Justonce resource adapter</name>
  <description>Artemis' resource adapter, with broker pairs and a limit on the size of messages.</description>

  <dependencies>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-jakarta-ra</artifactId><version>${artemis.version}</version><scope>provided</scope>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>jgroups</artifactId></exclusion>
        <exclusion><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId></exclusion>
        <exclusion><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId></exclusion>
      </exclusions></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>skipTests</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>org.justonce</groupId><artifactId>justonce-layers</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-jakarta-server</artifactId><version>${artemis.version}</version><scope>test</scope>
          <exclusions>
            <exclusion><groupId>*</groupId><artifactId>jgroups</artifactId></exclusion>
            <exclusion><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId></exclusion>
            <exclusion><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId></exclusion>
          </exclusions></dependency>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
