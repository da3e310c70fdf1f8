<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.gridspace</groupId>
    <artifactId>gridspace-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>gridspace-examples</artifactId>
  <description>Example programs that run on the grid</description>

  <properties>
    <string.concat>indyWithConstants</string.concat> <!-- the compiler's default, as in users' programs -->
  </properties>

  <dependencies>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-client</artifactId></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-local</artifactId></dependency>
    <dependency><groupId>org.jcodec</groupId><artifactId>jcodec</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.gridspace</groupId><artifactId>gridspace-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-loader</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-loader-classic</artifactId><scope>test</scope></dependency>
    <!-- FFmpeg decodes the video that an example produces. Includes native code for the platforms that the tests run on. -->
    <dependency><groupId>org.bytedeco</groupId><artifactId>ffmpeg</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>ffmpeg</artifactId><classifier>linux-x86_64</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.bytedeco</groupId><artifactId>javacpp</artifactId><classifier>linux-x86_64</classifier><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Weaves the shared objects of the examples. -->
        <groupId>org.gridspace</groupId>
        <artifactId>gridspace-maven-plugin</artifactId>
        <version>${project.version}</version>
        <executions>
          <execution>
            <goals><goal>weave</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Writes the class path of an application that depends on gridspace-local, so that tests can start examples as a user would. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>what-programs-get</id>
            <phase>process-test-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- These libraries are bundled in gridspace-river and gridspace-client. They appear as dependencies only within the Maven
                   reactor. -->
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
      <!-- The Spring examples are projects of their own, so the linters of this module check them. -->
      <id>checks-of-spring-examples</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <java><includes combine.children="append"><include>spring-*/src/**/*.java</include></includes></java>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <configuration>
              <sourceDirectories combine.children="append"><sourceDirectory>${project.basedir}/spring-shop/src</sourceDirectory><sourceDirectory>${project.basedir}/spring-billing/src</sourceDirectory></sourceDirectories>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
