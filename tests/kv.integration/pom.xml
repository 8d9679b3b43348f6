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

  <artifactId>kv.integration</artifactId>
  <name>kv.integration: tests of the run-time image</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Recorded requests contain a Host header, which the JDK client otherwise rejects. -->
    <kvd.test.jvm>-Djdk.httpclient.allowRestrictedHeaders=host</kvd.test.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kvd-image</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.harness</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Built after all other modules, so that the servers of these tests have the machine alone. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.house</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Runs several servers in one process of the image. -->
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
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The name server of containers, and their manifests. -->
    <dependency>
      <groupId>dnsjava</groupId>
      <artifactId>dnsjava</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Builds the jar first; a test installs it into an image. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.sample.echo</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The topics of warnings, whose links a test follows. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The recipes under faults. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.recipes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.junit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- A Java client for etcd. -->
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Message classes, used with a gRPC client that is independent of kvd. -->
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <!-- The tests mostly wait for other processes, so three run in parallel. -->
        <configuration>
          <forkCount>3</forkCount>
          <!-- In this order the last classes are short, so no core waits for a long one. -->
          <runOrder>alphabetical</runOrder>
          <!-- The servers and shells live for seconds too, so they use the same compiler option. -->
          <environmentVariables>
            <KVD_JVM_OPTS>${kvd.test.server}</KVD_JVM_OPTS>
            <KVSH_JVM_OPTS>${kvd.test.compiler}</KVSH_JVM_OPTS>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <configuration>
              <excludedGroups>alone,${kvd.test.excluded}</excludedGroups>
            </configuration>
          </execution>
          <!-- These need a certain speed of their servers, which other tests would take away. -->
          <execution>
            <id>alone</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <forkCount>1</forkCount>
              <groups>alone</groups>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
