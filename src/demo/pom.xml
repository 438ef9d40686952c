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
  <artifactId>justonce-demo</artifactId>
  <name>Justonce demo</name>
  <description>The demo, the sample business, the test provider and the example shop.</description>

  <!-- the profiles demo, shop and sample need this module -->
  <properties>
    <maven.main.skip>false</maven.main.skip>
    <maven.resources.skip>false</maven.resources.skip>
  </properties>

  <dependencies>
    <dependency><groupId>org.justonce</groupId><artifactId>justonce-client</artifactId></dependency>
    <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-jakarta-client</artifactId></dependency>
    <dependency><groupId>org.eclipse.parsson</groupId><artifactId>parsson</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <phase>${demo.phase}</phase>
            <goals><goal>java</goal></goals>
            <configuration><mainClass>${demo.main-class}</mainClass></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
