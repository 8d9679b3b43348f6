package kv.bench.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.pb.mvccpb.KeyValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksTest {

    @Test
    void aListMustHaveAllKeysAndTheValuesOfItsSeed() {
        KeySet keys = new Inputs(1).small();
        Checks.requireKeys(list(new Inputs(1).small(), 5, 3), keys, 5, 3);
        for (List<KeyValue> wrong : List.of(list(keys, 5, 0), list(keys, 5, 2), list(keys, 6, 3),
                list(new Inputs(2).small(), 5, 3))) {
            assertThrows(IllegalStateException.class, () -> Checks.requireKeys(wrong, keys, 5, 3));
        }
    }

    @Test
    void aMarkerThatIsWrittenInTwoPartsCountsOnce(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("output"), "/key/1 /ke");
        try (var output = new CommandOutput(file, "/key/")) {
            assertEquals(1, output.count());
            Files.writeString(file, "y/", StandardOpenOption.APPEND);
            assertEquals(2, output.count());
            Files.writeString(file, "2", StandardOpenOption.APPEND);
            assertEquals(2, output.count());
        }
    }

    private static List<KeyValue> list(KeySet keys, int first, int count) {
        return IntStream.range(first, first + count).mapToObj(key ->
                KeyValue.newBuilder().setKey(keys.key(key)).setValue(keys.value(key)).build())
                .toList();
    }
}
