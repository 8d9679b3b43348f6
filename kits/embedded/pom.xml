<?xml version="1.0" encoding="UTF-8"?>
<!-- One dependency for a program that starts a server, see docs/java.md. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>kvd</groupId>
    <artifactId>kvd</artifactId>
    <version>0.11.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>kvd-embedded</artifactId>
  <packaging>pom</packaging>
  <name>embedded: the server with its usual plugins, as a library</name>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.server</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.heap</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.protocol.http2</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.protocol.gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.metrics.prometheus</artifactId>
    </dependency>
  </dependencies>
</project>
