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
  <artifactId>justonce-client</artifactId>
  <name>Justonce client</name>
  <description>Sends a request again, under one idempotency key, until its outcome is known.</description>

  <!-- the profiles demo, shop and sample need this module -->
  <properties>
    <maven.main.skip>false</maven.main.skip>
    <maven.resources.skip>false</maven.resources.skip>
  </properties>

  <dependencies>
    <!-- reads error responses -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- only for callers that use Jakarta REST's client -->
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions><execution><id>licence</id><phase>prepare-package</phase></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${build.folder}</outputDirectory>
          <archive><manifestEntries><Automatic-Module-Name>org.justonce.client</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin><artifactId>maven-source-plugin</artifactId></plugin>
      <plugin><artifactId>maven-javadoc-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation><property><name>skipTests</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <!-- the server's tests use its ScriptedServer, also with -Dmaven.test.skip -->
              <execution>
                <id>fixtures</id>
                <goals><goal>test-jar</goal></goals>
                <configuration><skip>false</skip><outputDirectory>${project.build.directory}</outputDirectory></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>landing</id>
      <properties><released.jar>client.jar</released.jar></properties>
      <build><plugins><plugin><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp-maven-plugin</artifactId></plugin></plugins></build>
    </profile>
  </profiles>
</project>
