<?xml version="1.0" encoding="UTF-8"?>
<!-- Run Maven on a JDK 25. target/plugins is then a folder for kvd's plugin-dir. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.example</groupId>
  <artifactId>registry</artifactId>
  <version>1.0</version>
  <description>A transport for kvd</description>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <kvd.version>0.11.0</kvd.version>
    <plugin.folder>${project.build.directory}/plugins/${project.artifactId}</plugin.folder>
  </properties>

  <dependencies>
    <!-- The server has it, with kv.api and Netty. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.transport</artifactId>
      <version>${kvd.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <outputDirectory>${plugin.folder}</outputDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
