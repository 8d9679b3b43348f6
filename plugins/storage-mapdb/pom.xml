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

  <artifactId>kv.plugin.storage.mapdb</artifactId>
  <name>kv.plugin.storage.mapdb: MapDB storage engine</name>

  <properties>
    <!-- The tests make thousands of commits, for which the C2 compiler pays off. -->
    <kvd.test.compiler></kvd.test.compiler>
    <!-- MapDB uses the hash functions of lz4-java, which loads a native library. -->
    <kvd.test.jvm>--enable-native-access=ALL-UNNAMED</kvd.test.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mapdb</groupId>
      <artifactId>mapdb</artifactId>
    </dependency>
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.tck</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
