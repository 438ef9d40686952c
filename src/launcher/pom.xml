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
  <artifactId>justonce-launcher</artifactId>
  <name>Justonce launcher</name>
  <description>Starts the server of the executable jar, and supervises the development server.</description>

  <dependencies>
    <dependency><groupId>org.justonce</groupId><artifactId>justonce-settings</artifactId></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>skipTests</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>org.justonce</groupId><artifactId>justonce-layers</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
