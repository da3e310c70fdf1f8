<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>gridspace-library-compat</artifactId>
  <description>Tests that a task does what a thread does, with a hundred libraries and with the JDK</description>

  <properties>
    <libraries>sample</libraries> <!-- or all, or names: -Dlibraries=Jackson,Guava -->
    <differences>read</differences> <!-- or write -->
    <test.properties>-Dlibraries=${libraries} -Ddifferences=${differences}</test.properties>
  </properties>

  <dependencies>
    <!-- what the programs have on their class path; the rest is for those that start them -->
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-client</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-local</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>eu.maveniverse.maven.mima</groupId><artifactId>context</artifactId><scope>test</scope></dependency>
    <dependency><groupId>eu.maveniverse.maven.mima.runtime</groupId><artifactId>standalone-static</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>what-programs-get</id>
            <phase>process-test-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- these are inside gridspace-river and gridspace-client: only the reactor still has them -->
              <excludeGroupIds>net.jini,net.jini.lookup,org.apache.river,com.esotericsoftware,org.objenesis,org.ow2.asm</excludeGroupIds>
              <outputFile>${project.build.directory}/dependencies.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>checks-of-libraries</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <java>
                <includes><include>src/test/java/**/*.java</include><include>src/test/libraries/*.java</include></includes>
              </java>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
