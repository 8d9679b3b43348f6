package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the build finds the system's libraries that an image needs.
class SystemLibrariesIT {

    private static final Path SCRIPT =
            Path.of(System.getProperty("kvd.root"), "jlink/src/build/system-libraries.sh");

    @TempDir
    private Path image;

    @BeforeAll
    static void requireGlibc() {
        HostFeature.GLIBC.ifMissing(Assumptions::abort);
    }

    /// The manual names these versions for a build with Temurin.
    @Test
    void librariesInsideModulesNeedNoMoreThanRocksDb() throws IOException {
        String expected = "libc6 (>= 2.17), libgcc-s1, libstdc++6 (>= 7)";
        shell("cp \"$1\"/librocksdb* \"$1\"/libnetty* .").succeed(LinkedImage.BUILT.resolve("lib"));
        assertEquals(expected, shell("needed_packages .").succeed());

        String processor = System.getProperty("os.arch").equals("amd64")
                ? "(amd64|x86_64)" : "(arm64|aarch_?64)";
        ExternalCommand.of(System.getProperty("java.home") + "/bin/jimage", "extract")
                .succeed("--dir", image, "--include",
                        "regex:(?i)(?!.*(musl|bsd)).*" + processor + ".*\\.so",
                        LinkedImage.BUILT.resolve("lib/modules"));
        assertTrue(Files.exists(image.resolve("org.lz4.java")));
        assertEquals(expected, shell("needed_packages .").succeed());
    }

    @Test
    void theJdkOfADistributionRaisesTheNeeds() throws IOException {
        String said = shell("""
                echo 'KVD_PLATFORM="linux-amd64"' >release
                touch libjvm.so libzip.so
                printf '#!/bin/sh\\ncat linked' >ldd && chmod +x ldd
                cat >linked <<END
                    libjvm.so => not found
                    libz.so.1 => /lib/libz.so.1 (0x1)
                    Version information:
                    ./libzip.so:
                        libjvm.so (SUNWprivate_1.1) => not found
                        libc.so.6 (GLIBC_2.4) => /lib/libc.so.6
                        libc.so.6 (GLIBC_2.38) => /lib/libc.so.6
                        libstdc++.so.6 (GLIBCXX_3.4.30) => /lib/libstdc++.so.6
                        libstdc++.so.6 (CXXABI_1.3) => /lib/libstdc++.so.6
                    /lib/libz.so.1:
                        libc.so.6 (GLIBC_2.41) => /lib/libc.so.6
                END
                PATH=$PWD:$PATH
                describe_systems .""").succeed();
        assertEquals("""
                the image runs on linux-amd64 with: glibc (>= 2.38), libstdc++6 (>= 12), zlib1g
                for systems with an older glibc, build with Temurin; see docs/install.md
                """, said);
    }

    private ExternalCommand shell(String script) {
        return ExternalCommand.script(". \"$1\"; shift\n" + script).with(SCRIPT).inDirectory(image);
    }
}
