<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-bom</artifactId>
  <packaging>pom</packaging>
  <name>Gridspace BOM</name>
  <description>Bill of materials with matching versions of the artifacts that applications use</description>

  <properties><maven.deploy.skip>false</maven.deploy.skip></properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-local</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-river</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-space</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-web-ui</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- Importing this BOM manages only these versions, not those of the libraries that Gridspace is built with. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution><id>consumer-pom</id><configuration><updatePomFile>true</updatePomFile><pomElements><dependencyManagement>interpolate</dependencyManagement></pomElements></configuration></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
