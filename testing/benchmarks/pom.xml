<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-benchmarks</artifactId>
  <description>JMH microbenchmarks, and the multi-process benchmarks that gridspace bench runs</description>

  <properties>
    <peers>${project.build.directory}/peers</peers>
    <test.properties>"-Dgridspace.bench.peers=${peers}"</test.properties>
  </properties>

  <dependencies>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-space</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-tracker</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-worker</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-admin</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-web-ui</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.wildfly.security</groupId><artifactId>wildfly-elytron-x500-cert</artifactId></dependency>
    <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- Scope provided keeps these out of the distribution. The benchmarks resolve Kryo and jnats when they need them. -->
    <dependency><groupId>com.esotericsoftware</groupId><artifactId>kryo</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- From JDK 23 on, javac runs only explicitly configured annotation processors. -->
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The original River jars of Outrigger and its dependencies. They are never on a Gridspace class path. -->
            <id>peers</id>
            <phase>process-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>net.jini</groupId><artifactId>jsk-platform</artifactId><version>${river.version}</version></artifactItem>
                <artifactItem><groupId>net.jini</groupId><artifactId>jsk-lib</artifactId><version>${river.version}</version></artifactItem>
                <artifactItem><groupId>net.jini</groupId><artifactId>jsk-dl</artifactId><version>${river.version}</version></artifactItem>
                <artifactItem><groupId>net.jini</groupId><artifactId>jsk-resources</artifactId><version>${river.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.river</groupId><artifactId>reggie-dl</artifactId><version>${river.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.river</groupId><artifactId>outrigger</artifactId><version>${river.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.river</groupId><artifactId>outrigger-dl</artifactId><version>${river.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.river</groupId><artifactId>mahalo</artifactId><version>${mahalo.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.river</groupId><artifactId>mahalo-dl</artifactId><version>${mahalo.version}</version></artifactItem>
              </artifactItems>
              <stripVersion>true</stripVersion>
              <outputDirectory>${peers}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>compile</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- The original River jars refer to java.rmi.activation, which JDK 17 removed. Compiles the Gridspace replacement classes under
                 that package name, so that they can be patched into the JDK module. -->
            <id>peers-activation</id>
            <phase>process-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>${project.basedir}/src/main/peers/make.sh</argument>
                <argument>${java.home}/bin/javac</argument>
                <argument>${maven.multiModuleProjectDirectory}/client-lib/river/src/main/java/org/gridspace/river/activation</argument>
                <argument>${peers}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
