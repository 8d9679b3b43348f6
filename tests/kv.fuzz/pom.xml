<?xml version="1.0" encoding="UTF-8"?>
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

  <artifactId>kv.fuzz</artifactId>
  <name>kv.fuzz: fuzz targets for the parsers</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- For LZ4. -->
    <kvd.test.jvm>--enable-native-access=ALL-UNNAMED</kvd.test.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.member</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.admin</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.api.v2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.auth.oidc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.protocol.gateway</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.protocol.http2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.heap</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
