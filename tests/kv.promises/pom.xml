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

  <artifactId>kv.promises</artifactId>
  <name>kv.promises: compatibility with released versions</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kvd-image</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Starts and calls the programs of the image. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.harness</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Modules whose exported packages are compared. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.raft</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.transport</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.tck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.bundle</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.recipes</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The library of the recorded plugin journal, in the version that it was built with. -->
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
      <version>5.0.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- The tests of kv.integration run at the same time. -->
          <forkCount>2</forkCount>
          <environmentVariables>
            <KVD_JVM_OPTS>${kvd.test.server}</KVD_JVM_OPTS>
            <KVSH_JVM_OPTS>${kvd.test.compiler}</KVSH_JVM_OPTS>
          </environmentVariables>
          <systemPropertyVariables>
            <kvd.version>${project.version}</kvd.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
