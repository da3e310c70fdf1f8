<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-cli</artifactId>
  <description>The gridspace command-line tool</description>

  <properties>
    <packaging.jar>${project.build.directory}/dist/lib/${project.build.finalName}.jar</packaging.jar>
    <packaging.inputs>client-lib/bom/pom.xml packaging/share-classes.sh testing/benchmarks/src/main/peers/*</packaging.inputs>
  </properties>

  <dependencies>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-space</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-tracker</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-worker</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-local</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-examples</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-benchmarks</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-simulation</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-admin</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-web-ui</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-bom</artifactId><version>${project.version}</version><type>pom</type></dependency>
    <!-- Shipped in lib for gridspace new; never loaded by the command itself. -->
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-maven-plugin</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-jul</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><scope>runtime</scope></dependency>
    <!-- For running programs from source. These jars are in a separate directory, not on the class path. -->
    <dependency><groupId>org.eclipse.jdt</groupId><artifactId>ecj</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>eu.maveniverse.maven.mima</groupId><artifactId>context</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>eu.maveniverse.maven.mima.runtime</groupId><artifactId>standalone-static</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-support</artifactId><scope>test</scope></dependency>
    <!-- The samples in the manual use this library. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId><version>${commons-math.version}</version><scope>test</scope></dependency>
    <!-- Jimfs and Lucene let tests simulate the Windows rules for paths and for open files. -->
    <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>${jimfs.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version><scope>test</scope></dependency>
    <dependency>
      <groupId>org.apache.lucene</groupId><artifactId>lucene-test-framework</artifactId><version>${lucene.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Commands are tested as they are shipped: from target/dist, with the class archive. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution><id>default-test</id><phase>integration-test</phase></execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The launcher runs target/dist, which contains all jars in lib and the sandbox runtime image. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
          <archive>
            <manifest>
              <mainClass>org.gridspace.console.Gridspace</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- These libraries are already bundled, in adapted form, in gridspace-river and gridspace-client. -->
              <excludeGroupIds>net.jini,net.jini.lookup,org.apache.river,com.esotericsoftware,org.objenesis,org.ow2.asm</excludeGroupIds>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <!-- For tests: the Netty that Spring Boot 3 sets for a whole application. -->
            <id>older-netty</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><version>${older-netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec</artifactId><version>${older-netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${older-netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-common</artifactId><version>${older-netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>${older-netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-resolver</artifactId><version>${older-netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${older-netty.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/netty-4.1</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
          <execution>
            <id>tools</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>provided</includeScope>
              <excludeGroupIds>org.jspecify</excludeGroupIds>
              <outputDirectory>${project.build.directory}/dist/tools</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Uses cp because Maven's own copying loses file permissions. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>generate-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${maven.multiModuleProjectDirectory}/packaging/record-commit.sh</executable>
              <arguments>
                <argument>${project.build.outputDirectory}/META-INF/gridspace/commit.txt</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>no-old-libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>rm</executable>
              <arguments>
                <argument>-rf</argument>
                <argument>${project.build.directory}/dist/.stamp</argument> <!-- tells the launcher that the distribution is complete -->
                <argument>${project.build.directory}/dist/lib</argument>
                <argument>${project.build.directory}/dist/tools</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>runtime-image</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <argument>rm -rf "$1/runtime-image" &amp;&amp; cp -a "$0" "$1/"</argument>
                <argument>${maven.multiModuleProjectDirectory}/worker/sandbox-runtime/target/runtime-image</argument>
                <argument>${project.build.directory}/dist</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- The systems that gridspace bench compares with, in a separate directory that is not on the class path. -->
            <id>peers</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <argument>rm -rf "$1/peers" &amp;&amp; cp -a "$0" "$1/"</argument>
                <argument>${maven.multiModuleProjectDirectory}/testing/benchmarks/target/peers</argument>
                <argument>${project.build.directory}/dist</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>policies</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <argument>rm -rf "$1/policy" &amp;&amp; mkdir -p "$1/policy" &amp;&amp; cp "$0"/*.policy "$1/policy/"</argument>
                <argument>${maven.multiModuleProjectDirectory}/policy</argument>
                <argument>${project.build.directory}/dist</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- The POMs of the artifacts that applications depend on. gridspace new installs them and their jars into the local Maven
                 repository. -->
            <id>poms-for-programs</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <!-- Skips leftover target directories of modules that have moved, and the starter, which is not shipped. -->
                <argument>for pom in "$0"/*/target/gridspace-*-"$2".pom "$0"/*/*/target/gridspace-*-"$2".pom; do [ ! -f "$(dirname "$pom")/../pom.xml" ] || [ "$(dirname "$pom")" = "$0/app/spring/target" ] || cp "$pom" "$1/lib/" || exit; done</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${project.build.directory}/dist</argument>
                <argument>${project.version}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>share-classes</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${maven.multiModuleProjectDirectory}/packaging/share-classes.sh</executable>
              <arguments>
                <argument>${project.build.directory}/dist</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Builds the release archive. -->
      <id>archive</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${maven.multiModuleProjectDirectory}/packaging/archive.sh</executable>
                  <arguments>
                    <argument>${maven.multiModuleProjectDirectory}</argument>
                    <argument>${project.build.directory}/dist</argument>
                    <argument>${project.version}</argument>
                    <argument>${project.build.directory}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
