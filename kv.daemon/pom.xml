<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>kvd</groupId>
    <artifactId>kvd</artifactId>
    <version>0.6.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>kv.daemon</artifactId>
  <name>kv.daemon: the program kvd</name>

  <properties>
    <!-- kv.daemon.process calls functions of the C library. -->
    <kvd.test.jvm>--add-reads kv.daemon=java.logging --enable-native-access=kv.daemon</kvd.test.jvm>
    <!-- Other modules wait for this one, so its tests use both cores. -->
    <kvd.test.forks>2</kvd.test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.api</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.net</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.client</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.member</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.raft</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.server</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.store</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.transport</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.backup.file</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.heap</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.rocksdb</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.metrics.prometheus</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.mapdb</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.protocol.grpc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.protocol.http2</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
