package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests the contents of the Debian package and of the tarball. To be fast, they are made from an
/// image without its large files. `tests/install.sh` installs and runs the real package.
@EnabledOnOs(value = OS.LINUX, disabledReason = "only an image for Linux gives a Debian package")
class PackagesIT {

    private static final Path JLINK = Path.of(System.getProperty("kvd.root"), "jlink");

    @TempDir
    private static Path directory;
    private static Path bill;
    private static Path tarball;
    private static Path library;
    private static Path debian;

    @BeforeAll
    static void pack() throws Exception {
        HostFeature.GLIBC.ifMissing(Assumptions::abort);
        ExternalProgram.require("dpkg-deb", "dpkg");
        Path image = directory.resolve("image");
        run("sh", "-c", "mkdir -p \"$2/lib\" && cd \"$1\""
                + " && cp -R bin conf docs legal plugins share LICENSE release \"$2\""
                + " && cp lib/*.sh lib/libjli.so \"$2/lib\"",
                "sh", LinkedImage.BUILT.home(), image);
        Files.writeString(directory.resolve("bom.json"), """
                {
                  "components" : [
                    { "name" : "a-library", "version" : "1" }
                  ]
                }
                """);
        pack(image, "packages");
        List<Path> packages = files(directory.resolve("packages"));
        assertEquals(5, packages.size(), packages.toString());
        bill = packages.get(1);
        tarball = packages.get(2);
        library = packages.get(3);
        debian = packages.getLast();
    }

    /// The launchers in both packages must need no other file of this build.
    @Test
    void containTheLaunchersAndWhatTheyRead() throws Exception {
        Path unpacked = Files.createDirectory(directory.resolve("tar"));
        run("tar", "-C", unpacked, "-xf", tarball);
        Path folder = files(unpacked).getFirst();
        assertEquals(folder.getFileName() + ".tar.gz", tarball.getFileName().toString());
        assertTrue(Files.isExecutable(folder.resolve("bin/kvd")));
        assertTrue(Files.exists(folder.resolve("lib/launch.sh")));
        assertTrue(Files.exists(folder.resolve("legal/java.xml/LICENSE")), "a broken link");

        Path root = directory.resolve("root");
        run("dpkg-deb", "--extract", debian, root);
        for (String program : List.of("kvd", "kvsh")) {
            Path launcher = root.resolve("usr/bin/" + program).toRealPath();
            assertEquals(root.resolve("usr/lib/kvd/bin/" + program).toRealPath(), launcher);
        }
        List<String> unit = Files.readAllLines(root.resolve("usr/lib/systemd/system/kvd.service"));
        assertTrue(unit.contains("ExecStart=/usr/bin/kvd $DAEMON_ARGS"), unit.toString());
        assertEquals("rw-------", PosixFilePermissions.toString(
                Files.getPosixFilePermissions(root.resolve("etc/default/kvd"))));
        assertTrue(run(root.resolve("usr/sbin/kvd-move-from-etcd"), "--help").contains("--back"));
    }

    @Test
    void containEachPageOfTheManualWhereMessagesNameIt() throws Exception {
        Path unpacked = Files.createDirectory(directory.resolve("manual-of-tarball"));
        run("tar", "-C", unpacked, "--strip-components=1", "-xf", tarball);
        Path root = directory.resolve("manual-of-package");
        run("dpkg-deb", "--extract", debian, root);
        for (Path home : List.of(LinkedImage.BUILT.home(), unpacked, root.resolve("usr/lib/kvd"))) {
            Path docs = home.resolve("docs");
            run("diff", "--recursive", "--brief", JLINK.resolveSibling("docs"), docs);
            for (String linked : List.of("../CHANGELOG.md", "../jlink/deploy/alerts.yaml")) {
                assertTrue(Files.exists(docs.resolve(linked)), docs + " lacks " + linked);
            }
        }
    }

    @Test
    void theUpgradeInTheManualCannotOverwriteARelease() throws Exception {
        Path opt = Files.createDirectory(directory.resolve("opt"));
        ExternalCommand upgrade = ExternalCommand.of("sh", "-c", Files
                .readAllLines(JLINK.resolveSibling("docs/upgrades.md")).stream().map(String::strip)
                .filter(line -> line.startsWith("mkdir /opt/kvd-NEW")).findFirst().orElseThrow()
                .replace("kvd-NEW-*.tar.gz", tarball.toString()).replace("/opt", opt.toString()));
        upgrade.succeed();
        Path running = Files.writeString(opt.resolve("kvd/bin/kvd"), "in use");
        assertEquals(1, upgrade.start().awaitExit());
        assertEquals("in use", Files.readString(running));
    }

    @Test
    void theChecksumsCoverAllOtherFiles() throws Exception {
        String checked = run("sh", "-c", "cd \"$1\" && LC_ALL=C sha256sum -c SHA256SUMS", "sh",
                tarball.getParent());
        assertEquals(Stream.of(bill, tarball, library, debian)
                .map(file -> file.getFileName() + ": OK").toList(), checked.lines().toList());
    }

    @Test
    void theBillOfMaterialsHasJavaBesideTheLibraries() throws Exception {
        List<String> components = JsonParser.parseString(Files.readString(bill)).getAsJsonObject()
                .getAsJsonArray("components").asList().stream().map(JsonElement::getAsJsonObject)
                .map(one -> one.get("name").getAsString() + " " + one.get("version").getAsString())
                .toList();
        assertEquals(List.of("openjdk " + System.getProperty("java.version"), "a-library 1"),
                components);
    }

    @Test
    void aSnapshotIsOlderThanItsRelease() throws Exception {
        String version = run("dpkg-deb", "--field", debian, "Version").strip();
        run("dpkg", "--compare-versions", version, "lt", "1.2.3");
        run("dpkg", "--compare-versions", version, "gt", "1.2.2");
    }

    /// glibc's `getconf` stands in for a JDK that was linked against the system's glibc.
    @Test
    void thePackageDependsOnTheGlibcOfItsPrograms() throws Exception {
        Path image = directory.resolve("newer");
        run("cp", "-R", directory.resolve("image"), image);
        Files.copy(Path.of("/usr/bin/getconf"), image.resolve("lib/jspawnhelper"));
        String newest = ExternalCommand.script("cat bin/* lib/* | grep -ao 'GLIBC_2[.0-9]*'"
                + " | cut -d _ -f 2 | sort -V | tail -n 1").inDirectory(image).succeed().strip();
        pack(image, "of-newer");
        String depends = run("dpkg-deb", "--field",
                directory.resolve("of-newer").resolve(debian.getFileName()), "Depends");
        run("dpkg", "--compare-versions",
                depends.replaceFirst("(?s).*libc6 \\(>= (.*?)\\).*", "$1"), "ge", newest);
    }

    @Test
    void aLibraryOfAnUnknownPackageFailsTheBuild() throws Exception {
        Path image = directory.resolve("incomplete");
        run("cp", "-R", directory.resolve("image"), image);
        Files.delete(image.resolve("lib/libjli.so"));
        CommandResult result = packCommand(image, "of-incomplete").run();
        assertEquals(1, result.exitCode());
        assertTrue(result.err().contains("libjli.so"), result.err());
    }

    @Test
    void maintainerScriptsAreValid() throws Exception {
        Path control = directory.resolve("control");
        run("dpkg-deb", "--control", debian, control);
        for (String script : List.of("postinst", "prerm", "postrm")) {
            run("sh", "-n", control.resolve(script));
        }
        assertEquals("/etc/default/kvd\n", Files.readString(control.resolve("conffiles")));
    }

    /// The packages must not depend on the time of the build, or on the permissions of the user who
    /// runs it.
    @Test
    void theSameImageGivesTheSameBytes() throws Exception {
        Path copy = directory.resolve("copy");
        run("sh", "-c", "umask 077 && cp -R \"$1\" \"$2\"", "sh",
                directory.resolve("image"), copy);
        pack(copy, "again");
        assertEquals(-1, Files.mismatch(
                tarball, directory.resolve("again").resolve(tarball.getFileName())));
        assertEquals(-1, Files.mismatch(
                debian, directory.resolve("again").resolve(debian.getFileName())));
    }

    private static void pack(Path image, String output) throws Exception {
        packCommand(image, output).succeed();
    }

    private static ExternalCommand packCommand(Path image, String output) throws IOException {
        return ExternalCommand.of("sh", JLINK.resolve("src/build/packages.sh"), JLINK,
                image, directory.resolve(output), "1.2.3-SNAPSHOT",
                directory.resolve("bom.json"), Files.writeString(directory.resolve("zip"), "PK"));
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static String run(Object... command) throws IOException {
        return ExternalCommand.of(command).succeed();
    }
}
