<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-river</artifactId>
  <name>Gridspace River</name>
  <description>Apache River 2.2.3 in one artifact, without its dependency on java.rmi.activation, which JDK 17 removed</description>

  <properties><maven.deploy.skip>false</maven.deploy.skip></properties>

  <dependencies>
    <dependency><groupId>net.jini</groupId><artifactId>jsk-platform</artifactId><version>${river.version}</version></dependency>
    <dependency><groupId>net.jini</groupId><artifactId>jsk-lib</artifactId><version>${river.version}</version></dependency>
    <dependency><groupId>net.jini</groupId><artifactId>jsk-resources</artifactId><version>${river.version}</version></dependency>
    <dependency><groupId>org.apache.river</groupId><artifactId>reggie</artifactId><version>${river.version}</version></dependency>
    <dependency><groupId>org.apache.river</groupId><artifactId>reggie-dl</artifactId><version>${river.version}</version></dependency>
    <dependency><groupId>org.apache.river</groupId><artifactId>mahalo</artifactId><version>${mahalo.version}</version></dependency>
    <dependency><groupId>org.apache.river</groupId><artifactId>mahalo-dl</artifactId><version>${mahalo.version}</version></dependency>
    <dependency><groupId>org.apache.river</groupId><artifactId>outrigger-dl</artifactId><version>${river.version}</version></dependency>
    <!-- Only for the package org.gridspace.river.junit. Applications provide JUnit themselves. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>true</createDependencyReducedPom>
              <relocations>
                <relocation>
                  <pattern>java.rmi.activation</pattern>
                  <shadedPattern>org.gridspace.river.activation</shadedPattern>
                </relocation>
                <relocation>
                  <!-- River binds its multicast socket to all addresses. The replacement binds only to the multicast group. -->
                  <pattern>java.net.MulticastSocket</pattern>
                  <shadedPattern>org.gridspace.river.multicast.GroupSocket</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <!-- The RMIClassLoaderSpi provider is replaced by AnnotatingClassProvider. The ServerContext provider names a class that River
                       does not contain, which is illegal in a Java module. MarshalOutputStream is replaced by the version in this module. -->
                  <artifact>net.jini:*</artifact>
                  <excludes>
                    <exclude>META-INF/services/java.rmi.server.RMIClassLoaderSpi</exclude>
                    <exclude>META-INF/services/net.jini.export.ServerContext$Spi</exclude>
                    <exclude>net/jini/io/MarshalOutputStream.class</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Only the admin interfaces that River's service browser uses, not the Outrigger space itself. -->
                  <artifact>org.apache.river:outrigger-dl</artifact>
                  <includes>
                    <include>com/sun/jini/outrigger/AdminIterator.class</include>
                    <include>com/sun/jini/outrigger/JavaSpaceAdmin.class</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/PREFERRED.LIST</exclude>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries><Automatic-Module-Name>gridspace.river</Automatic-Module-Name></manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <addHeader>false</addHeader>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
