package kv.integration.program;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import org.junit.jupiter.api.Assumptions;

/// A command `mvn` for projects outside this repository, which finds the artifacts of the running
/// build as if `mvn install` had installed them.
///
/// All tests share one local repository in `target`, which one Maven uses at a time. It copies
/// other artifacts from the user's local repository, which it only reads, and downloads what is
/// missing there.
public final class OutsideMaven {

    private static final Path ROOT = Path.of(System.getProperty("kvd.root"));
    private static final Path LOCAL_REPOSITORY =
            ROOT.resolve("tests/kv.integration/target/repository");
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Pattern ARTIFACT =
            Pattern.compile("</parent>.*?<artifactId>(.+?)</artifactId>", Pattern.DOTALL);
    private static final Pattern VERSION = Pattern.compile("<version>(.+?)</version>");

    /// Maven settings that use the user's local repository as a remote one. Snapshots are off,
    /// because they may be from an older build.
    private static final String SETTINGS = """
            <settings>
              <profiles>
                <profile>
                  <id>user</id>
                  <repositories><repository>%1$s</repository></repositories>
                  <pluginRepositories><pluginRepository>%1$s</pluginRepository></pluginRepositories>
                </profile>
              </profiles>
              <activeProfiles><activeProfile>user</activeProfile></activeProfiles>
            </settings>
            """;
    private static final String REPOSITORY = """
            <id>user</id>
            <url>%s</url>
            <releases><checksumPolicy>ignore</checksumPolicy></releases>
            <snapshots><enabled>false</enabled></snapshots>
            """;

    private OutsideMaven() {
    }

    /// Creates the `mvn` script in `folder`.
    ///
    /// @return the variables with which a shell finds this command, the programs of the image, and
    ///     the JDK of the tests
    public static Map<String, String> install(Path folder) throws IOException {
        installBuild(LOCAL_REPOSITORY.resolve("kvd"));
        Path bin = Files.createDirectories(folder.resolve("bin"));
        Path settings = Files.writeString(folder.resolve("settings.xml"), SETTINGS.formatted(
                REPOSITORY.formatted(Path.of(System.getProperty("kvd.repository")).toUri())));
        Files.writeString(bin.resolve("mvn"), """
                #!/bin/sh
                exec flock '%3$s' '%1$s/bin/mvn' -B -ntp -gs '%2$s' '-Dmaven.repo.local=%3$s' \\
                    -DargLine=-XX:TieredStopAtLevel=1 "$@"
                """.formatted(System.getProperty("kvd.maven"), settings, LOCAL_REPOSITORY));
        Files.setPosixFilePermissions(bin.resolve("mvn"),
                PosixFilePermissions.fromString("rwx------"));
        return Map.of(
                "PATH", String.join(File.pathSeparator, bin.toString(),
                        LinkedImage.BUILT.resolve("bin").toString(), System.getenv("PATH")),
                "JAVA_HOME", System.getProperty("java.home"),
                // The user's options may name a proxy.
                "MAVEN_OPTS", System.getenv().getOrDefault("MAVEN_OPTS", "")
                        + " -XX:TieredStopAtLevel=1");
    }

    /// As [#install(Path)], but with the JDK in `-Dkvd.jdk21=PATH`, if that is set.
    public static Map<String, String> installOnJava21(Path folder) throws IOException {
        Map<String, String> variables = new HashMap<>(install(folder));
        variables.compute("JAVA_HOME", (_, home) -> System.getProperty("kvd.jdk21", home));
        // A JDK that was only unpacked lacks the machine's authorities, which a mirror may need.
        variables.compute("MAVEN_OPTS", (_, options) -> "-Djavax.net.ssl.trustStore="
                + System.getProperty("java.home") + "/lib/security/cacerts " + options);
        return variables;
    }

    /// Unpacks the Maven repository of the packages in `-Dkvd.packages=PATH`. The calling test is
    /// skipped without that property.
    public static void unpackZip(Path folder) throws IOException {
        String packages = System.getProperty("kvd.packages", "");
        Assumptions.assumeFalse(packages.isEmpty(), "needs -Dkvd.packages=PATH");
        ExternalCommand.of(System.getProperty("java.home") + "/bin/jar").inDirectory(folder)
                .succeed("-xf", Path.of(packages, "kvd-" + version() + "-maven.zip"));
    }

    /// The version of the running build.
    public static String version() throws IOException {
        return firstGroup(VERSION, Files.readString(ROOT.resolve("pom.xml")));
    }

    private static void installBuild(Path group) throws IOException {
        String parent = Files.readString(ROOT.resolve("pom.xml"));
        String version = version();
        installModule(ROOT, "kvd", version, group);
        for (MatchResult module : MODULE.matcher(parent).results().toList()) {
            Path source = ROOT.resolve(module.group(1));
            String artifact = firstGroup(ARTIFACT, Files.readString(source.resolve("pom.xml")));
            installModule(source, artifact, version, group);
        }
    }

    private static void installModule(Path source, String artifact, String version, Path group)
            throws IOException {
        Path installed = Files.createDirectories(group.resolve(artifact).resolve(version));
        String name = artifact + "-" + version;
        replaceAtomically(source.resolve("pom.xml"), installed.resolve(name + ".pom"));
        Path target = source.resolve("target");
        if (Files.isDirectory(target)) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(target, name + "*.jar")) {
                for (Path jar : jars) {
                    replaceAtomically(jar, installed.resolve(jar.getFileName()));
                }
            }
        }
    }

    /// Replaces a file in one step, because another test may be reading it.
    private static void replaceAtomically(Path built, Path installed) throws IOException {
        Path copy = Files.createTempFile(installed.getParent(), "copy", "");
        Files.copy(built, copy, StandardCopyOption.REPLACE_EXISTING);
        Files.move(copy, installed, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String firstGroup(Pattern pattern, String pom) {
        Matcher matcher = pattern.matcher(pom);
        if (!matcher.find()) {
            throw new IllegalArgumentException("a POM does not match " + pattern);
        }
        return matcher.group(1);
    }
}
