<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>gridspace-client</artifactId>
  <name>Gridspace Client</name>
  <description>The client library for applications in a single jar: the JavaSpace05 proxy, discovery and the grid API</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <!-- Recreates the jar without classes before shading. Otherwise, stale classes from an earlier build would take precedence over those of the
         modules. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <!-- Pulls in all other client modules. Optional because they are shaded into this jar and must not be on the class path twice. -->
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-client-grid</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-river</artifactId></dependency>
    <dependency><groupId>com.esotericsoftware</groupId><artifactId>kryo</artifactId></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-analysis</artifactId></dependency>
    <!-- Only for the Javadoc of GridTest. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>${japicmp.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <includes><include>META-INF/**</include></includes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <!-- Builds a jar that depends only on gridspace-river. The client modules, Kryo's buffer classes and ASM are shaded into it. -->
          <execution>
            <id>self-contained</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>true</createDependencyReducedPom>
              <dependencyReducedPomLocation>${project.build.directory}/dependency-reduced-pom.xml</dependencyReducedPomLocation>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Premain-Class>org.gridspace.weaving.Agent</Premain-Class>
                    <Launcher-Agent-Class>org.gridspace.weaving.Agent</Launcher-Agent-Class>
                    <Can-Retransform-Classes>true</Can-Retransform-Classes>
                  </manifestEntries>
                </transformer>
              </transformers>
              <artifactSet>
                <includes>
                  <include>${project.groupId}:gridspace-client-*</include>
                  <include>com.esotericsoftware:kryo</include>
                  <include>org.ow2.asm:*</include>
                </includes>
              </artifactSet>
              <relocations>
                <relocation><pattern>com.esotericsoftware.kryo</pattern><shadedPattern>org.gridspace.shaded.kryo</shadedPattern></relocation>
                <relocation><pattern>org.objectweb.asm</pattern><shadedPattern>org.gridspace.shaded.asm</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>${project.groupId}:gridspace-client-*</artifact>
                  <excludes><exclude>META-INF/**</exclude></excludes>
                </filter>
                <filter>
                  <!-- docs/internals/encoding.md explains why only these classes are included. -->
                  <artifact>com.esotericsoftware:kryo</artifact>
                  <includes>
                    <include>com/esotericsoftware/kryo/KryoException.class</include>
                    <include>com/esotericsoftware/kryo/io/Input.class</include>
                    <include>com/esotericsoftware/kryo/io/Output.class</include>
                    <include>com/esotericsoftware/kryo/io/KryoBufferOverflowException.class</include>
                    <include>com/esotericsoftware/kryo/io/KryoBufferUnderflowException.class</include>
                    <include>com/esotericsoftware/kryo/util/Pool$Poolable.class</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>org.ow2.asm:*</artifact>
                  <includes><include>org/objectweb/asm/**</include></includes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Must follow shading, which determines the jar's packages and drops module descriptors. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution><id>expand-jar</id><phase>package</phase></execution>
          <execution>
            <id>module-descriptor</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:-UsePerfData</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>${project.basedir}/src/build/AddModuleDescriptor.java</argument>
                <argument>${project.build.directory}/${project.build.finalName}.jar</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin>
        <!-- Adds the sources of the client modules to the sources jar. Runs after compilation has finished. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sources-of-the-parts</id>
            <phase>post-integration-test</phase>
            <goals><goal>add-source</goal></goals>
            <configuration>
              <sources>
                <source>${maven.multiModuleProjectDirectory}/client-lib/protocol/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/client-lib/codec/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/client-lib/task-api/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/client-lib/task-shipping/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/client-lib/space-proxy/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/client-lib/discovery/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/client-lib/grid/src/main/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId></plugin>
      <plugin>
        <!-- Javadoc of the types marked @PublicApi. maven-javadoc-plugin cannot select types by annotation. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>javadoc</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/javadoc"/>
                <javadoc destdir="${project.build.directory}/javadoc" classpathref="maven.compile.classpath" encoding="UTF-8"
                    windowtitle="Gridspace API" doctitle="Gridspace ${project.version} API" overview="${project.basedir}/src/main/javadoc/overview.html"
                    useexternalfile="true" failonerror="true">
                  <fileset dir="${project.basedir}" includes="*/src/main/java/**/*.java">
                    <or>
                      <containsregexp expression="^@PublicApi"/>
                      <filename regex="gridspace.(annotation|client|failure|grid|job|junit|task|task.sync).package-info"/>
                    </or>
                  </fileset>
                  <arg line="-quiet -notimestamp --release 25 -Xdoclint:${api.doclint} -J-XX:TieredStopAtLevel=1"/>
                </javadoc>
                <jar basedir="${project.build.directory}/javadoc" destfile="${project.build.directory}/${project.build.finalName}-javadoc.jar"/>
                <attachartifact file="${project.build.directory}/${project.build.finalName}-javadoc.jar" classifier="javadoc" type="jar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- This profile deletes the jar itself when the jar is out of date. -->
      <id>incremental</id>
      <properties><maven.jar.forceCreation>false</maven.jar.forceCreation></properties>
    </profile>
    <profile>
      <!-- This module builds its own Javadoc. -->
      <id>release</id>
      <properties><javadoc.phase>none</javadoc.phase></properties>
    </profile>
  </profiles>
</project>
