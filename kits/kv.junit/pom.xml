<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>kvd</groupId>
    <artifactId>kvd</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>kv.junit</artifactId>
  <name>kv.junit: a cluster in a JUnit test</name>

  <properties>
    <excludePackageNames>kv.junit.bridge:kv.junit.inside</excludePackageNames>
    <nested>${project.build.outputDirectory}/META-INF/kvd</nested>
  </properties>

  <!--
    All are provided, so that none reaches the class path of a user. Netty's native library is left
    out: Java's own sockets are fast enough for a test.
  -->
  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kvd-embedded</artifactId>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.transport.memory</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.rocksdb</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Without a provider, SLF4J prints a warning when dnsjava is loaded. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <!-- Javadoc on the class path: its plugin refuses a POM on the module path. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>${javadoc-plugin.version}</version>
          <configuration>
            <skip>false</skip>
            <legacyMode>true</legacyMode>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <!-- Jars of older versions must be removed. -->
          <execution>
            <id>old-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${nested}</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Puts kvd's jars into this jar, with a list of them. So the tests run after packaging. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>nested-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <includeTypes>jar</includeTypes>
              <excludeGroupIds>org.junit,org.opentest4j,org.apiguardian,org.jspecify,org.rocksdb</excludeGroupIds>
              <outputDirectory>${nested}</outputDirectory>
              <outputFile>${nested}/index.txt</outputFile>
              <prefix>.</prefix>
              <pathSeparator>,</pathSeparator>
              <fileSeparator>/</fileSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>kv.junit</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
