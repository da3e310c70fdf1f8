<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-worker</artifactId>
  <name>Gridspace Worker</name>
  <description>The worker, which takes tasks, runs them in sandbox processes and writes their results</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <test.compiler>-XX:+UnlockDiagnosticVMOptions -XX:-DisplayVMOutput "-XX:CompilerDirectivesFile=${maven.multiModuleProjectDirectory}/testing/build/optimize-hashes.json"</test.compiler>
    <test.properties>"-Dgridspace.sandbox.jvm-options=-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5"</test.properties>
    <maven.jar.forceCreation>true</maven.jar.forceCreation> <!-- or a second build would shade the shaded jar -->
  </properties>
  <dependencies>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-client</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-policy</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-sandbox-runtime</artifactId></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${error-prone.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <!-- These two are shaded into the jar, so other projects do not get them. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-pool2</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-space</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-tracker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.wildfly.security</groupId><artifactId>wildfly-elytron-x500-cert</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-loader-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions><execution><id>expand-jar</id><phase>package</phase></execution></executions>
      </plugin>
      <plugin>
        <!-- Frameworks react to these libraries: with them, Spring Boot would pool connections to Redis, and choose another cache. -->
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>private-libraries</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>org.apache.commons:commons-pool2</include>
                  <include>com.github.ben-manes.caffeine:caffeine</include>
                </includes>
              </artifactSet>
              <relocations>
                <relocation><pattern>org.apache.commons.pool2</pattern><shadedPattern>org.gridspace.shaded.pool2</shadedPattern></relocation>
                <relocation><pattern>com.github.benmanes.caffeine</pattern><shadedPattern>org.gridspace.shaded.caffeine</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>org.apache.commons:commons-pool2</artifact>
                  <includes><include>org/apache/**</include><include>META-INF/*.txt</include></includes>
                </filter>
                <filter>
                  <artifact>com.github.ben-manes.caffeine:caffeine</artifact>
                  <includes><include>com/github/**</include></includes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- An older SLF4J version for tests, because tasks may come from applications that use it. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>older-slf4j</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.36</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/slf4j-1.7</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- This profile deletes the jar itself when the jar is out of date. -->
      <id>incremental</id>
      <properties><maven.jar.forceCreation>false</maven.jar.forceCreation></properties>
    </profile>
  </profiles>
</project>
