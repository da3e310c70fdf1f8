<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-local</artifactId>
  <name>Gridspace Local</name>
  <description>Grid.local: an embedded grid whose workers run tasks in sandbox processes</description>

  <properties><maven.deploy.skip>false</maven.deploy.skip></properties>

  <dependencies>
    <dependency>
      <groupId>org.gridspace</groupId>
      <artifactId>gridspace-space</artifactId>
      <exclusions>
        <!-- Only a space on disk needs Ratis. It is 20 MB, and its SLF4J dependency prints a warning in every application
             without a logging provider. -->
        <exclusion><groupId>org.apache.ratis</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-tracker</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-worker</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.esotericsoftware</groupId><artifactId>kryo</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions><execution><id>expand-jar</id><phase>package</phase></execution></executions>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
