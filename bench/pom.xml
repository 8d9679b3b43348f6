<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>kvd</groupId>
    <artifactId>kvd</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>bench</artifactId>
  <name>bench: load generator, comparisons and micro-benchmarks</name>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.api</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.client</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.raft</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.store</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.heap</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.rocksdb</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.protocol.grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.metrics.prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.transport</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
          <!-- Code that JMH generates does not pass the usual lint checks. -->
          <compilerArgs combine.self="override">
            <arg>-Xlint:all,-processing,-serial,-cast,-rawtypes,-unchecked,-static</arg>
            <arg>-Xdoclint:none</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- Libraries for the class path of bench/run. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
