<?xml version="1.0" encoding="UTF-8"?>
<!-- Puts the modules' jars beside Open Liberty, and packs the executable jar and the files for other servers. The server's pom calls it. -->
<project name="archives">

  <property name="out" value="${project.build.directory}"/>
  <!-- the jars that the Liberty plugin has copied beside the server -->
  <property name="server.lib" value="${out}/liberty/wlp/usr/servers/justonce-package/lib"/>

  <!-- what every build needs before it packs the WAR -->
  <target name="parts">
    <copy file="${org.justonce:justonce-adapter:jar}" tofile="${liberty-config}/artemis-rar/adapter.jar" overwrite="true"/>
    <copy file="${org.justonce:justonce-driver:jar}" tofile="${liberty-config}/lib/jdbc/postgresql-sockets.jar" overwrite="true"/>
    <!-- the executable jar must also contain the Liberty features of optional parts -->
    <copy todir="${liberty-config}-packaged"><fileset dir="${liberty-config}"/></copy>
    <copy todir="${liberty-config}-packaged/configDropins/defaults"
          file="${root.folder}/src/launcher/resources/org/justonce/launcher/telemetry.xml"/>
  </target>

  <!-- what -Pserver adds -->
  <target name="servers" depends="other-servers,server-jar"/>

  <!-- target/servers: the scripts for WildFly and Payara, with the libraries that they lack -->
  <target name="other-servers">
    <copy todir="${out}/servers"><fileset dir="${root.folder}/src/other-servers"/></copy>
    <copy file="${org.postgresql:postgresql:jar}" tofile="${out}/servers/postgresql.jar" overwrite="true"/>
    <copy file="${liberty-config}/lib/jdbc/postgresql-sockets.jar" todir="${out}/servers" overwrite="true"/>
    <copy file="${org.eclipse.persistence:eclipselink:jar}" tofile="${out}/servers/eclipselink.jar" overwrite="true"/>
    <zip destfile="${out}/servers/artemis.rar" compress="false">
      <fileset dir="${liberty-config}/artemis-rar"/>
      <fileset dir="${server.lib}/broker" excludes="artemis*server*,artemis-j*store*,artemis-journal*,micrometer*"/>
    </zip>
  </target>

  <!-- adds Open Liberty to the SBOM: it is in the executable jar, but is not a Maven dependency -->
  <target name="sbom">
    <replaceregexp file="${out}/justonce.cdx.json" encoding="UTF-8" flags="m" match='^(  "components" : \[)'
                   replace='\1 {"type":"framework","group":"io.openliberty","name":"openliberty-runtime","version":"${openliberty.version}","purl":"pkg:maven/io.openliberty/openliberty-runtime@${openliberty.version}?type=zip"},'/>
  </target>

  <target name="server-jar" depends="sbom">
    <delete file="${out}/justonce-server.jar"/>
    <!-- an older Java must be able to load the main class, which tells it the version that is required -->
    <mkdir dir="${out}/main-class"/>
    <javac release="11" srcdir="${root.folder}/src/launcher/java" includes="**/JavaVersionCheck.java" sourcepath="" destdir="${out}/main-class"
           classpath="${org.justonce:justonce-launcher:jar}" includeantruntime="false"/>
    <jar destfile="${out}/justonce-server.jar" level="1">
      <manifest>
        <attribute name="Main-Class" value="org.justonce.launcher.JavaVersionCheck"/>
        <attribute name="Implementation-Version" value="${project.version}"/>
        <attribute name="Enable-Native-Access" value="ALL-UNNAMED"/>
        <attribute name="Premain-Class" value="org.justonce.launcher.Tether"/>
      </manifest>
      <zipfileset src="${org.justonce:justonce-launcher:jar}" includes="org/**"
                  excludes="org/justonce/launcher/Development*,org/justonce/launcher/JavaVersionCheck.class"/>
      <zipfileset src="${org.justonce:justonce-settings:jar}" includes="org/**"/>
      <fileset dir="${out}/main-class"/>
      <fileset file="${root.folder}/LICENSE"/>
      <zipfileset file="${out}/justonce.cdx.json" prefix="META-INF/sbom"/>
      <!-- the server in this zip has development settings, so the configuration comes from liberty/ instead -->
      <zipfileset src="${out}/small-runtime.zip" includes="wlp/**" excludes="wlp/usr/**"/>
      <zipfileset dir="${root.folder}/liberty" includes="**/*.xml,jvm.options,compiler-directives.json" prefix="wlp/usr/servers/justonce"/>
      <zipfileset dir="${liberty-config}" includes="artemis-rar/adapter.jar" prefix="wlp/usr/servers/justonce"/>
      <zipfileset dir="${server.lib}" prefix="wlp/usr/servers/justonce/lib"/>
      <zipfileset file="${out}/justonce.war" prefix="wlp/usr/servers/justonce/apps"/>
    </jar>
  </target>
</project>
