package kv.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens each recorded data directory with the engine that wrote it and compares all data. The name
/// of a directory contains the release, the engine, and how its server ended: stopped (`clean`) or
/// killed (`kill9`).
@Timeout(180)
class ReleasedDataIT {

    static List<String> allDirectories() {
        return Released.names("data", ".zip").stream().map(name -> "data/" + name).toList();
    }

    static List<String> directories() {
        return allDirectories().stream()
                .filter(name -> !ReleasedFeaturesIT.DIRECTORIES.contains(name))
                .filter(name -> !ReleasedRestoreIT.DIRECTORIES.contains(name)).toList();
    }

    @ParameterizedTest
    @MethodSource("directories")
    void isServedWhole(String name, @TempDir Path folder) throws IOException {
        try (ProcessMember server = Released.start(name, folder)) {
            ServedState.assertMatchesRecording(name, server);
        }
    }

    /// RocksDB's diagnostic log contains paths of the machine that wrote it.
    @ParameterizedTest
    @MethodSource("allDirectories")
    void hasNoDiagnosticLog(String name) throws IOException {
        try (ZipFile zip = Released.archive(name)) {
            assertEquals(List.of(), zip.stream().map(ZipEntry::getName)
                    .filter(file -> file.matches("(.*/)?LOG(\\.old.*)?")).toList());
        }
    }
}
