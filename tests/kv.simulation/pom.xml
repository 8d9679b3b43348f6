<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>kvd</groupId>
    <artifactId>kvd</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>kv.simulation</artifactId>
  <name>kv.simulation: deterministic simulation of members and clusters</name>

  <properties>
    <!-- Each run uses one thread and no shared resources, so two test JVMs run in parallel. -->
    <kvd.test.forks>2</kvd.test.forks>
    <kvd.test.jvm>--add-exports kv.store/kv.store.file=kv.simulation
      --add-exports kv.store/kv.store.bolt=kv.simulation
      --add-exports kv.store/kv.store.engine=kv.simulation
      --add-exports kv.store/kv.store.lease=kv.simulation
      --add-exports kv.store/kv.store.schema=kv.simulation
      --add-exports kv.store/kv.store.wal=kv.simulation
      --add-exports kv.plugin.storage.heap/kv.plugin.storage.heap=kv.simulation
      --add-exports kv.store/kv.store.memory=kv.simulation
      --add-exports kv.store/kv.store.mvcc=kv.simulation
      --add-exports kv.store/kv.store.auth=kv.simulation
      --add-exports kv.store/kv.store.range=kv.simulation
      --add-exports kv.store/kv.store.index=kv.simulation
      --add-exports kv.store/kv.store.rows=kv.simulation
      --add-exports kv.store/kv.store.restore=kv.simulation
      --add-exports kv.member/kv.member=kv.simulation
      --add-exports kv.member/kv.member.archive=kv.simulation
      --add-exports kv.member/kv.member.call=kv.simulation
      --add-exports kv.member/kv.member.backup=kv.simulation
      --add-exports kv.member/kv.member.stopped=kv.simulation
      --add-exports kv.member/kv.member.apply=kv.simulation
      --add-exports kv.member/kv.member.auth.token=kv.simulation
      --add-exports kv.daemon/kv.daemon.backup=kv.simulation
      --add-exports kv.member/kv.member.cluster=kv.simulation
      --add-exports kv.member/kv.member.config=kv.simulation
      --add-exports kv.member/kv.member.consensus=kv.simulation
      --add-exports kv.server/kv.server.flags=kv.simulation
      --add-exports kv.member/kv.member.loop=kv.simulation
      --add-exports kv.member/kv.member.snapshot=kv.simulation
      --add-exports kv.member/kv.member.peer=kv.simulation
      --add-exports kv.member/kv.member.version=kv.simulation
      --add-exports kv.member/kv.member.service=kv.simulation
      --add-exports kv.member/kv.member.service.maintenance=kv.simulation
      --add-exports kv.member/kv.member.command=kv.simulation
      --add-exports kv.server/kv.server.http=kv.simulation
      --add-exports kv.member/kv.member.growth=kv.simulation
      --add-exports kv.member/kv.member.lease=kv.simulation
      --add-exports kv.member/kv.member.cluster.reconfiguration=kv.simulation
      --add-exports kv.member/kv.member.storage=kv.simulation</kvd.test.jvm>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.api</artifactId>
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
      <groupId>kvd</groupId>
      <artifactId>kv.transport</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.member</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.server</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.daemon</artifactId>
    </dependency>
    <dependency>
      <groupId>kvd</groupId>
      <artifactId>kv.plugin.storage.heap</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- The simulation provides files and engines, which the server does in production. -->
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.file=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.bolt=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.lease=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.engine=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.schema=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.wal=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.plugin.storage.heap/kv.plugin.storage.heap=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.memory=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.mvcc=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.auth=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.range=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.index=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.rows=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.store/kv.store.restore=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.archive=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.call=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.backup=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.stopped=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.apply=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.auth.token=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.cluster=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.daemon/kv.daemon.backup=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.consensus=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.config=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.server/kv.server.flags=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.loop=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.snapshot=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.peer=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.version=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.service=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.service.maintenance=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.command=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.server/kv.server.http=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.growth=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.lease=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.cluster.reconfiguration=kv.simulation</arg>
            <arg>--add-exports</arg>
            <arg>kv.member/kv.member.storage=kv.simulation</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
