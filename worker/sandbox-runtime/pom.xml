<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-sandbox-runtime</artifactId>
  <name>Gridspace Sandbox Runtime</name>
  <description>The code that runs inside a sandbox process: loads a job's jar and runs its tasks</description>

  <properties><maven.deploy.skip>false</maven.deploy.skip></properties>

  <dependencies>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-client</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <!-- Only for ExpandInvokedynamic. -->
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-analysis</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Rewrites the class directory, from which both the jar and the image are built. The codec's package runtime.grid links its own lambdas. -->
            <id>expand-invokedynamic</id>
            <phase>process-classes</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:-UsePerfData</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>${project.basedir}/../../client-lib/src/build/ExpandInvokedynamic.java</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>org/gridspace/sandbox/runtime</argument>
                <argument>org/gridspace/sandbox/runtime/protocol</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- Builds the runtime image for sandbox processes next to this module's jar, but only if something has changed. -->
            <id>runtime-image</id>
            <phase>process-classes</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:-UsePerfData</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>org.gridspace.sandbox.runtime.image.ImageBuilder</argument>
                <argument>${project.build.directory}/runtime-image</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
