package kv.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import kv.integration.program.IsolatedNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Starts the image with each of etcd's 673 recorded configurations. Takes half an hour, so it is
/// only part of the long build; `FlagsGoldenTest` compares most of them without a process.
///
/// The cases use default ports. So they run in a network namespace of their own, in which there is
/// only the loopback interface.
@Tag("long")
@ExtendWith(IsolatedNetwork.class)
class RecordedStartsIT {

    @Test
    void areDecidedLikeInEtcd(@TempDir Path directory) throws IOException {
        assertEquals("", RecordedStarts.run(directory, System.getProperty("kvd.starts", ".*")));
    }
}
