<?xml version="1.0" encoding="UTF-8"?>
<!--
  Parent POM. It defines all versions; modules only list their dependencies. The build finds a
  JDK 25 by itself, whatever Java runs Maven.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>kvd</groupId>
  <artifactId>kvd</artifactId>
  <version>0.11.0</version>
  <packaging>pom</packaging>
  <name>kvd</name>
  <description>An etcd-compatible key-value server on the JVM</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>tests/kv.testing</module>
    <module>kv.api</module>
    <module>kv.net</module>
    <module>kv.raft</module>
    <module>kv.store</module>
    <module>kv.transport</module>
    <module>kits/kv.tck</module>
    <module>plugins/storage-heap</module>
    <module>plugins/storage-rocksdb</module>
    <module>plugins/storage-mapdb</module>
    <module>plugins/protocol-grpc</module>
    <module>plugins/protocol-http2</module>
    <module>plugins/protocol-gateway</module>
    <module>plugins/metrics-prometheus</module>
    <module>plugins/api-v2</module>
    <module>plugins/transport-memory</module>
    <module>plugins/proxy-tcp</module>
    <module>plugins/auth-oidc</module>
    <module>plugins/backup-file</module>
    <module>plugins/backup-s3</module>
    <module>plugins/proxy-grpc</module>
    <module>plugins/examples/sample-echo</module>
    <module>kv.member</module>
    <module>kv.server</module>
    <module>kits/embedded</module>
    <module>kits/kv.bundle</module>
    <module>kits/kv.junit</module>
    <module>kits/kv.recipes</module>
    <module>kv.daemon</module>
    <module>kv.client</module>
    <module>kv.shell</module>
    <module>kv.admin</module>
    <module>tests/kv.simulation</module>
    <module>tests/kv.mutation</module>
    <module>tests/kv.races</module>
    <module>tests/kv.fuzz</module>
    <module>bench</module>
    <module>jlink</module>
    <module>tests/kv.harness</module>
    <module>tests/kv.promises</module>
    <module>tests/kv.house</module>
    <module>tests/kv.integration</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!--
      A fixed timestamp in all jars makes builds reproducible. ModiTect writes it in Maven's time
      zone, so .mvn/jvm.config fixes that too.
    -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The release of the modules that run in the JVMs of users, and of what their tests need. -->
    <kvd.library.release>21</kvd.library.release>
    <!-- Used by tests to find the linked image and test data. -->
    <kvd.root>${maven.multiModuleProjectDirectory}</kvd.root>
    <kvd.image>${kvd.root}/jlink/target/linked/kvd</kvd.image>
    <!-- The folder of jar and jlink, with a final slash. If empty, the toolchain has them. -->
    <kvd.jdk.bin></kvd.jdk.bin>
    <!-- With true, a test that needs a missing external program fails instead of being skipped. -->
    <kvd.ci>false</kvd.ci>
    <!-- JVM options for the tests of a module, such as add-exports. -->
    <kvd.test.jvm></kvd.test.jvm>
    <!-- An agent for the JVMs of unit tests, which .ci/coverage sets. -->
    <kvd.test.agent></kvd.test.agent>
    <!-- Test JVMs live for seconds. The C2 compiler would take half of the CPU without paying off. -->
    <kvd.test.compiler>-XX:TieredStopAtLevel=1</kvd.test.compiler>
    <!--
      A server would also compile in advance all that its training has used, and generate code for
      the C calls of its stop.
    -->
    <kvd.test.server>${kvd.test.compiler} -XX:-AOTReplayTraining -Djdk.internal.foreign.DowncallLinker.USE_SPEC=false</kvd.test.server>
    <!--
      The serial collector and huge pages save a sixth of the CPU time. Only Linux has the latter
      option, and Java would warn if the system has turned it off.
    -->
    <kvd.test.memory>-Xmx1g -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</kvd.test.memory>
    <kvd.test.forks>1</kvd.test.forks>
    <!-- The folder for a module's reports. Each part of .ci/long has its own, so that two can run at once. -->
    <kvd.test.output>target</kvd.test.output>
    <!-- The JUnit tags of the tests that are left to .ci/run and .ci/long. -->
    <kvd.test.excluded>slow,long</kvd.test.excluded>
    <!-- Further lint settings of a module, each after a comma. -->
    <kvd.lint></kvd.lint>
    <!-- The modules that others program against set it to false. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- The documentation checks of javac; modules can override them. -->
    <kvd.doclint>-Xdoclint:all,-missing</kvd.doclint>
    <!-- The licence texts in the jars of libraries, which the image and kv.bundle pass on. -->
    <licences.includes>**/LICEN*,**/NOTICE*,**/COPYING*</licences.includes>
    <licences.excludes>**/*.class,**/LICENSE-EDL*,**/licenses/**</licences.excludes>

    <grpc.version>1.86.0</grpc.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Generated classes refuse an older library, and a program may choose its own. -->
    <protoc.version>4.26.0</protoc.version>
    <netty.version>4.2.22.Final</netty.version>
    <tcnative.version>2.0.87.Final</tcnative.version>
    <guava.version>33.8.0-jre</guava.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <gson.version>2.15.0</gson.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <nimbus.version>11.0</nimbus.version>
    <aws.version>2.61.10</aws.version>
    <tink.version>1.24.0</tink.version>
    <!-- 11.14.0 keeps deleted rows after the release of their snapshot; see SpaceReclaimerTest. -->
    <rocksdb.version>11.13.2</rocksdb.version>
    <mapdb.version>3.1.0</mapdb.version>
    <kotlin.version>2.5.0</kotlin.version>
    <elsa.version>3.0.0-M5</elsa.version>
    <eclipse-collections.version>13.0.0</eclipse-collections.version>
    <perfmark.version>0.27.0</perfmark.version>
    <lz4.version>1.17.1</lz4.version>
    <jline.version>4.7.1</jline.version>
    <picocli.version>4.7.7</picocli.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <ascii-table.version>1.13.0</ascii-table.version>
    <javalin.version>7.3.0</javalin.version>
    <jetty.version>12.1.16</jetty.version>
    <commonmark.version>0.33.0</commonmark.version>
    <!-- Also in kv.admin.web.Files and tests/scripts/package.json. -->
    <uplot.version>1.6.30</uplot.version>
    <!-- Also in tests/scripts/package.json. -->
    <ace.version>1.44.0</ace.version>
    <diff-utils.version>4.18</diff-utils.version>
    <commons-io.version>2.22.0</commons-io.version>
    <re2j.version>1.9</re2j.version>
    <kubernetes.version>28.0.0</kubernetes.version>
    <simpleclient.version>0.16.0</simpleclient.version>
    <slf4j.version>2.0.20</slf4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jetcd.version>0.8.7</jetcd.version>
    <!-- Newer versions send a command that Firefox ESR 153 lacks; see FirefoxIT. -->
    <playwright.version>1.64.0</playwright.version>
    <axe.version>4.11.3</axe.version>
    <japicmp.version>1.1.0</japicmp.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <pitest.version>1.31.0</pitest.version>
    <pitest-junit.version>1.2.3</pitest-junit.version>
    <fray.version>0.9.2</fray.version>
    <jazzer.version>0.30.0</jazzer.version>
    <junit.version>6.1.3</junit.version>

    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <jar-plugin.version>3.5.1</jar-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <dependency-plugin.version>3.11.0</dependency-plugin.version>
    <toolchains-plugin.version>3.3.0</toolchains-plugin.version>
    <clean-plugin.version>3.5.0</clean-plugin.version>
    <javadoc-plugin.version>3.12.0</javadoc-plugin.version>
    <deploy-plugin.version>3.2.0</deploy-plugin.version>
    <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
    <moditect.version>1.3.0.Final</moditect.version>
    <enforcer-plugin.version>3.8.0</enforcer-plugin.version>
    <surefire.version>3.7.0</surefire.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <source-plugin.version>3.5.0</source-plugin.version>
    <protobuf-plugin.version>5.1.14</protobuf-plugin.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <!-- Javalin's Jetty and the tcnative of Netty's BOM are older. -->
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty.ee10</groupId><artifactId>jetty-ee10-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-classes</artifactId><version>${tcnative.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><version>${tcnative.version}</version><classifier>linux-x86_64</classifier></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><version>${tcnative.version}</version><classifier>linux-aarch_64</classifier></dependency>

      <!-- The mutation tests. -->
      <dependency><groupId>org.pitest</groupId><artifactId>pitest-command-line</artifactId><version>${pitest.version}</version></dependency>
      <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>${pitest-junit.version}</version></dependency>

      <!-- The search for races. It does not use Fray's command line. -->
      <dependency>
        <groupId>org.pastalab.fray</groupId>
        <artifactId>fray-core</artifactId>
        <version>${fray.version}</version>
        <exclusions>
          <exclusion><groupId>com.github.ajalt.clikt</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.pastalab.fray</groupId><artifactId>fray-jvmti-linux-x8664</artifactId><version>${fray.version}</version></dependency>
      <dependency><groupId>org.pastalab.fray.instrumentation</groupId><artifactId>fray-instrumentation-agent</artifactId><version>${fray.version}</version></dependency>
      <dependency><groupId>org.pastalab.fray.instrumentation</groupId><artifactId>fray-instrumentation-jdk</artifactId><version>${fray.version}</version></dependency>

      <!-- The fuzzer. -->
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>${jazzer.version}</version></dependency>

      <!-- The linter, which a house test runs. -->
      <dependency>
        <groupId>com.puppycrawl.tools</groupId>
        <artifactId>checkstyle</artifactId>
        <version>${checkstyle.version}</version>
        <exclusions>
          <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- The client of kv.recipes. 0.8.8 needs vertx-grpc 4.5.32, which does not resolve. -->
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <!-- Drives the browser. The excluded 200 MB are copies of Node.js; the installed one is used. -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Checks the accessibility of pages. Only its script axe.min.js is used. -->
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${axe.version}</version>
        <exclusions>
          <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Compares exported packages with those of a released version. -->
      <dependency>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp</artifactId>
        <version>${japicmp.version}</version>
        <exclusions>
          <exclusion><groupId>org.glassfish.jaxb</groupId><artifactId>jaxb-runtime</artifactId></exclusion>
        </exclusions>
      </dependency>

      <!-- The modules of this repository. -->
      <dependency><groupId>kvd</groupId><artifactId>kv.api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.net</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.transport</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.member</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kvd-embedded</artifactId><version>${project.version}</version><type>pom</type></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.daemon</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.bundle</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.recipes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.tck</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.protocol.grpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.protocol.http2</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.protocol.gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.storage.rocksdb</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.storage.heap</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.storage.mapdb</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.metrics.prometheus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.api.v2</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.proxy.grpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.transport.memory</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.proxy.tcp</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.auth.oidc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.backup.file</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.backup.s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.plugin.sample.echo</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kvd-image</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.harness</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>kvd</groupId><artifactId>kv.testing</artifactId><version>${project.version}</version></dependency>

      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <!-- Converts messages from and to JSON, in tests that replay recorded responses. -->
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.j2objc</groupId><artifactId>j2objc-annotations</artifactId></exclusion>
          <exclusion><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- The -jre variant is an explicit module. The -android variant, which gRPC selects, is not. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.guava</groupId><artifactId>listenablefuture</artifactId></exclusion>
          <exclusion><groupId>com.google.j2objc</groupId><artifactId>j2objc-annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <!-- gRPC's annotation jars are not needed at run time, and two of them cannot be modules. -->
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-api</artifactId>
        <version>${grpc.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId></exclusion>
          <exclusion><groupId>org.codehaus.mojo</groupId><artifactId>animal-sniffer-annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-core</artifactId>
        <version>${grpc.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.android</groupId><artifactId>annotations</artifactId></exclusion>
          <exclusion><groupId>org.codehaus.mojo</groupId><artifactId>animal-sniffer-annotations</artifactId></exclusion>
          <exclusion><groupId>io.grpc</groupId><artifactId>grpc-context</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-util</artifactId>
        <version>${grpc.version}</version>
        <exclusions>
          <exclusion><groupId>org.codehaus.mojo</groupId><artifactId>animal-sniffer-annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-stub</artifactId>
        <version>${grpc.version}</version>
        <exclusions>
          <exclusion><groupId>org.codehaus.mojo</groupId><artifactId>animal-sniffer-annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-netty</artifactId>
        <version>${grpc.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.android</groupId><artifactId>annotations</artifactId></exclusion>
          <exclusion><groupId>org.codehaus.mojo</groupId><artifactId>animal-sniffer-annotations</artifactId></exclusion>
        </exclusions>
      </dependency>

      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <!-- MapDB's POM has version ranges. The exact versions below spare Maven the search. -->
      <dependency>
        <groupId>org.mapdb</groupId>
        <artifactId>mapdb</artifactId>
        <version>${mapdb.version}</version>
        <exclusions>
          <exclusion><groupId>net.jpountz.lz4</groupId><artifactId>lz4</artifactId></exclusion>
          <exclusion><groupId>com.google.guava</groupId><artifactId>listenablefuture</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.collections</groupId>
        <artifactId>eclipse-collections-api</artifactId>
        <version>${eclipse-collections.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.collections</groupId>
        <artifactId>eclipse-collections</artifactId>
        <version>${eclipse-collections.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.collections</groupId>
        <artifactId>eclipse-collections-forkjoin</artifactId>
        <version>${eclipse-collections.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-stdlib</artifactId>
        <version>${kotlin.version}</version>
        <exclusions>
          <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion>
        </exclusions>
      </dependency>

      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
      <dependency>
        <groupId>com.google.crypto.tink</groupId>
        <artifactId>tink</artifactId>
        <version>${tink.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- The AWS SDK with the smallest of its HTTP clients. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sts</artifactId>
        <version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>com.github.freva</groupId><artifactId>ascii-table</artifactId><version>${ascii-table.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${diff-utils.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>ace-builds</artifactId><version>${ace.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>io.javalin</groupId><artifactId>javalin</artifactId><version>${javalin.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_common</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_hotspot</artifactId><version>${simpleclient.version}</version></dependency>
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>${dnsjava.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${clean-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler-plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!--
                Lint checks that are off:
                module: qualified exports name modules that are compiled later.
                exports: the API of kv.api contains protobuf types, but kv.api deliberately does
                not require protobuf transitively.
                missing-explicit-ctor: default constructors need not be written out.
                path: modules with only tests have no classes directory.
              -->
              <arg>-Xlint:all,-module,-exports,-missing-explicit-ctor,-path,-requires-automatic,-requires-transitive-automatic${kvd.lint}</arg>
              <arg>-Werror</arg>
              <arg>${kvd.doclint}</arg>
              <arg>-Xdoclint/package:-kv.api.pb.*</arg>
              <!-- A javac of its own runs for seconds, so the C2 compiler would not pay off. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${kvd.test.memory} ${kvd.test.compiler} ${kvd.test.jvm} ${kvd.test.agent}</argLine>
            <excludedGroups>${kvd.test.excluded}</excludedGroups>
            <!-- Tests expect the system's errors in English. -->
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
              <LANGUAGE></LANGUAGE>
            </environmentVariables>
            <forkCount>${kvd.test.forks}</forkCount>
            <reportsDirectory>${kvd.test.output}/surefire-reports</reportsDirectory>
            <systemPropertyVariables>
              <kvd.root>${kvd.root}</kvd.root>
              <kvd.ci>${kvd.ci}</kvd.ci>
              <!-- Fewer than the kit's default, which the profile long has. -->
              <kvd.tck.aimed>2</kvd.tck.aimed>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <!-- Tests of the linked image (classes that end in IT) run after it has been built. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${kvd.test.memory} ${kvd.test.compiler} ${kvd.test.jvm}</argLine>
            <excludedGroups>${kvd.test.excluded}</excludedGroups>
            <!-- Tests expect the system's errors in English. -->
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
              <LANGUAGE></LANGUAGE>
            </environmentVariables>
            <reportsDirectory>${kvd.test.output}/failsafe-reports</reportsDirectory>
            <summaryFile>${kvd.test.output}/failsafe-reports/failsafe-summary.xml</summaryFile>
            <systemPropertyVariables>
              <kvd.root>${kvd.root}</kvd.root>
              <kvd.image>${kvd.image}</kvd.image>
              <kvd.maven>${maven.home}</kvd.maven>
              <kvd.repository>${settings.localRepository}</kvd.repository>
              <kvd.ci>${kvd.ci}</kvd.ci>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${dependency-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.moditect</groupId>
          <artifactId>moditect-maven-plugin</artifactId>
          <version>${moditect.version}</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobuf-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>${source-plugin.version}</version>
          <executions>
            <execution>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>${javadoc-plugin.version}</version>
          <configuration>
            <!-- The compiler has checked the comments. -->
            <doclint>none</doclint>
            <!-- The fonts would add 4 MB to each jar. -->
            <additionalOptions>--no-fonts</additionalOptions>
            <bottom>Apache-2.0</bottom>
            <quiet>true</quiet>
            <use>false</use>
            <detectOfflineLinks>false</detectOfflineLinks>
            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>${cyclonedx-plugin.version}</version>
          <configuration>
            <outputFormat>json</outputFormat>
            <skipNotDeployed>false</skipNotDeployed>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${deploy-plugin.version}</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Modules inherit this order, and must clean before the other steps of a phase. -->
      <plugin><artifactId>maven-clean-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer-plugin.version}</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>kvd is built with Maven 3.10 or newer. Run ./mvnw, which downloads it.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      Without a toolchain, javac stays warm in Maven's process, and is not started twice for each
      module. jar and jlink must then come from the same JDK, and not from PATH.
    -->
    <profile>
      <id>jdk25</id>
      <activation>
        <jdk>[25,26)</jdk>
      </activation>
      <properties>
        <kvd.jdk.bin>${java.home}/bin/</kvd.jdk.bin>
      </properties>
    </profile>
    <!--
      Selects an installed JDK 25. Maven warns that the plugin is not marked as thread-safe. That is
      harmless: the plugin searches for JDKs in this project, before any two modules run in parallel.
    -->
    <profile>
      <id>toolchain</id>
      <activation>
        <jdk>!25</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-toolchains-plugin</artifactId>
            <version>${toolchains-plugin.version}</version>
            <executions>
              <execution>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,26)</version>
                  <useJdk>IfMatch</useJdk>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Adds sources, Javadoc and the bundle's bill of materials: mvn -Partifacts install. -->
    <profile>
      <id>artifacts</id>
      <activation>
        <property><name>altDeploymentRepository</name></property>
      </activation>
      <build>
        <plugins>
          <plugin><artifactId>maven-source-plugin</artifactId></plugin>
          <plugin><artifactId>maven-javadoc-plugin</artifactId></plugin>
          <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId></plugin>
        </plugins>
      </build>
    </profile>
    <!-- Longer runs of the randomized tests: mvn -Plong verify. -->
    <profile>
      <id>long</id>
      <properties>
        <kvd.test.compiler></kvd.test.compiler>
        <kvd.test.server></kvd.test.server>
        <kvd.test.excluded></kvd.test.excluded>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <kvd.seeds>1000</kvd.seeds>
                  <kvd.cluster.seeds>1000</kvd.cluster.seeds>
                <kvd.steady.seeds>1000</kvd.steady.seeds>
                    <kvd.tck.crashes>50</kvd.tck.crashes>
                  <kvd.tck.images>30</kvd.tck.images>
                  <kvd.tck.flips>100</kvd.tck.flips>
                  <kvd.tck.aimed>64</kvd.tck.aimed>
                  <kvd.damages>1000</kvd.damages>
                </systemPropertyVariables>
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <kvd.kills>50</kvd.kills>
                  <kvd.replay.all>true</kvd.replay.all>
                  <kvd.episodes>40</kvd.episodes>
                  <kvd.lives>20</kvd.lives>
                  <kvd.rounds>26</kvd.rounds>
                  <kvd.moves>6</kvd.moves>
                  <kvd.troubles>.*</kvd.troubles>
                  <kvd.drill.seeds>3</kvd.drill.seeds>
                  <kvd.memory.clients>300</kvd.memory.clients>
                  <kvd.memory.methods>.</kvd.memory.methods>
                  <kvd.memory.wide>2000</kvd.memory.wide>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <id>jpms</id>
      <activation>
        <file>
          <exists>${basedir}/src/main/java/module-info.java</exists>
        </file>
      </activation>
      <build>
        <pluginManagement>
          <plugins>
            <!-- Javadoc then takes the exported packages. The plugin would name all. -->
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-javadoc-plugin</artifactId>
              <version>${javadoc-plugin.version}</version>
              <configuration>
                <sourceFileIncludes>
                  <sourceFileInclude>module-info.java</sourceFileInclude>
                </sourceFileIncludes>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <!-- On a class path, the version comes from the manifest. -->
              <archive>
                <manifest>
                  <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                </manifest>
              </archive>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      maven-jar-plugin reads the module descriptor with the Java that runs Maven, and Java 17 cannot
      read class files of Java 25. So the jar is created without the descriptor, and the jar tool
      of the JDK 25 adds it. The two plugins run in the order in which they are declared.
      Every build then changes the jars, and so compiles the modules that use them again.
    -->
    <profile>
      <id>jpms-on-older-java</id>
      <activation>
        <jdk>(,25)</jdk>
        <file>
          <exists>${basedir}/src/main/java/module-info.java</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <excludes>
                <exclude>module-info.class</exclude>
              </excludes>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>descriptor</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${kvd.jdk.bin}jar</executable>
                  <arguments>
                    <argument>--update</argument>
                    <argument>--file=${project.build.directory}/${project.build.finalName}.jar</argument>
                    <argument>--module-version=${project.version}</argument>
                    <argument>--date=${project.build.outputTimestamp}</argument>
                    <argument>-C</argument>
                    <argument>${project.build.outputDirectory}</argument>
                    <argument>module-info.class</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      Deploys the library to a folder, which the module jlink zips. Other modules set
      maven.deploy.skip. This profile is the last one, so that the jars are complete by then.
    -->
    <profile>
      <id>packages</id>
      <properties>
        <kvd.staged>${kvd.root}/target/kvd-maven</kvd.staged>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>old-repository</id>
                <inherited>false</inherited>
                <phase>prepare-package</phase>
                <goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset><directory>${kvd.staged}</directory></fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin><artifactId>maven-source-plugin</artifactId></plugin>
          <plugin><artifactId>maven-javadoc-plugin</artifactId></plugin>
          <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId></plugin>
          <plugin>
            <artifactId>maven-deploy-plugin</artifactId>
            <executions>
              <execution>
                <id>stage</id>
                <phase>package</phase>
                <goals><goal>deploy</goal></goals>
                <!-- These take precedence over any repository in the user's settings. -->
                <configuration>
                  <altReleaseDeploymentRepository>staged::file:${kvd.staged}</altReleaseDeploymentRepository>
                  <altSnapshotDeploymentRepository>staged::file:${kvd.staged}</altSnapshotDeploymentRepository>
                  <deployAtEnd>false</deployAtEnd>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
