package kv.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member uses the libraries for security and DNS only if it needs them. The AOT cache is off,
/// because it loads all its classes.
@Tag("slow")
class LoadedLibrariesIT {

    @Test
    void loadsNoneWithoutTlsAndUsers(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("classes");
        String options = "-XX:AOTMode=off -Xlog:class+load:file=" + log + ":none";
        try (ProcessMember member = ProcessMember.kvd(directory.resolve("data"))) {
            member.launchedBy(kvd -> kvd.withEnv("KVD_JVM_OPTS", options)).launch().awaitLeader();
        }
        List<String> loaded = Files.readAllLines(log);
        assertTrue(loaded.stream().anyMatch(line -> line.startsWith("kv.transport.Listener ")));
        assertEquals(List.of(), loaded.stream().filter(line -> line.startsWith("org.bouncycastle.")
                || line.startsWith("com.nimbusds.") || line.startsWith("org.xbill."))
                .limit(10).toList());
    }
}
