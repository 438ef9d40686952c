<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs justonce-layers and justonce-client from the classes of the one Maven project. pom.xml calls it. -->
<project name="libraries">

  <!-- of classes and of sources; without the mapper for all exceptions, which would answer for unprotected operations too -->
  <patternset id="layers" includes="org/justonce/idempotency/**,org/justonce/library/**,org/justonce/messaging/**,org/justonce/platform/**,org/justonce/dialect/**,org/justonce/sql/**,org/justonce/container/**,org/justonce/text/**,org/justonce/log/**,org/justonce/metrics/**,org/justonce/problem/**,org/justonce/http/**,org/justonce/transaction/**,org/justonce/background/**,org/justonce/throttle/**"/>
  <patternset id="client" includes="org/justonce/client/**"/>

  <!-- Maven Central demands both, and only whoever publishes knows them -->
  <condition property="library.home" else=""
             value="&lt;url&gt;${release.url}&lt;/url&gt;&#10;  &lt;scm&gt;&lt;url&gt;${release.url}&lt;/url&gt;&lt;connection&gt;scm:git:${release.url}&lt;/connection&gt;&lt;/scm&gt;">
    <isset property="release.url"/>
  </condition>

  <macrodef name="library">
    <attribute name="name"/>
    <element name="more" implicit="true" optional="true"/>
    <sequential>
      <copy file="src/library/justonce-@{name}.pom" todir="${project.build.directory}" overwrite="true">
        <filterchain><expandproperties/></filterchain>
      </copy>
      <delete file="${project.build.directory}/justonce-@{name}.jar" quiet="true"/>
      <jar destfile="${project.build.directory}/justonce-@{name}.jar" modificationtime="${project.build.outputTimestamp}">
        <manifest>
          <attribute name="Automatic-Module-Name" value="org.justonce.@{name}"/>
          <attribute name="Implementation-Version" value="${project.version}"/>
        </manifest>
        <metainf file="LICENSE"/>
        <fileset dir="${project.build.outputDirectory}"><patternset refid="@{name}"/></fileset>
        <more/>
      </jar>
    </sequential>
  </macrodef>

  <!-- of the sources that the target has copied -->
  <macrodef name="documents">
    <attribute name="name"/>
    <element name="options" implicit="true" optional="true"/>
    <sequential>
      <delete quiet="true"><fileset dir="${project.build.directory}" includes="justonce-@{name}-*.jar"/></delete>
      <jar destfile="${project.build.directory}/justonce-@{name}-sources.jar" basedir="${documents}/@{name}-sources"
           modificationtime="${project.build.outputTimestamp}"/>
      <javadoc destdir="${documents}/@{name}" classpathref="maven.compile.classpath" windowtitle="justonce-@{name} ${project.version}"
               encoding="UTF-8" docencoding="UTF-8" useexternalfile="true" failonerror="true">
        <arg line="-quiet -notimestamp -Xdoclint:none -J-XX:TieredStopAtLevel=1"/>
        <fileset dir="${documents}/@{name}-sources"/>
        <options/>
      </javadoc>
      <jar destfile="${project.build.directory}/justonce-@{name}-javadoc.jar" basedir="${documents}/@{name}"
           modificationtime="${project.build.outputTimestamp}"/>
    </sequential>
  </macrodef>

  <target name="jars">
    <library name="layers">
      <fileset dir="${project.build.outputDirectory}" includes="META-INF/justonce/**"/>
      <fileset dir="src/library/layers"/>
    </library>
    <library name="client"/>
  </target>

  <!-- only for `install` and `deploy`: javadoc takes some seconds -->
  <target name="publishing" depends="documents,repository"/>

  <!-- splits -DaltDeploymentRepository=id::url for deploy-file. Properties reach pom.xml only through a file -->
  <target name="repository">
    <loadresource property="library.repository.id">
      <string value="${altDeploymentRepository}"/>
      <filterchain><replaceregex pattern="::.*" replace=""/></filterchain>
    </loadresource>
    <loadresource property="library.repository.url">
      <string value="${altDeploymentRepository}"/>
      <filterchain><replaceregex pattern="^[^:]*::(default::)?" replace=""/></filterchain>
    </loadresource>
    <echoproperties prefix="library.repository." destfile="${project.build.directory}/library-repository.properties"/>
  </target>

  <target name="documents">
    <property name="documents" location="${project.build.directory}/javadoc"/>
    <delete dir="${documents}" quiet="true"/>
    <copy todir="${documents}/layers-sources">
      <fileset dir="src/main/java"><patternset refid="layers"/></fileset>
      <fileset dir="src/library/java"/>
    </copy>
    <copy todir="${documents}/client-sources"><fileset dir="src/client/java"/></copy>

    <!-- marks the comment of each type that the overview does not link to; line numbers stay -->
    <loadfile property="supported" srcfile="src/library/layers-overview.html">
      <filterchain>
        <linecontains><contains value="{@link"/></linecontains>
        <tokenfilter delimoutput=","><replaceregex pattern=".*\.(\w+)\}.*" replace="**/\1.java"/></tokenfilter>
      </filterchain>
    </loadfile>
    <replaceregexp encoding="UTF-8" flags="g" replace="/** &lt;strong&gt;Internal:&lt;/strong&gt;"
                   match="/\*\*(?=[^*]*+(?:\*(?!/)[^*]*+)*+\*/\s*+(?:@(?!interface)[\w.]++(?:\(.*\))?\s*+)*+(?:(?:public|static|final|sealed|abstract) )*+(?:class|@?interface|enum|record) )">
      <fileset dir="${documents}/layers-sources" excludes="${supported}"/>
    </replaceregexp>

    <documents name="layers"><arg line="-overview '${basedir}/src/library/layers-overview.html'"/></documents>
    <documents name="client"/>
  </target>
</project>
