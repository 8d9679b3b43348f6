package kv.integration.wire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.text.EtcdReleases;

/// Reads a recording of etcd or etcdctl. Stateless.
public final class RecordedLines {

    private static final String RECORDED_RELEASE = "3.7.1";

    private RecordedLines() {
    }

    /// Returns the lines of `file`, with the release that kvd reports in place of the recorded one.
    public static List<String> read(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.replace(RECORDED_RELEASE, EtcdReleases.NEWEST)).toList();
    }
}
