package kv.bench.year;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.Set;
import kv.api.pb.etcdserverpb.RequestOp;
import org.junit.jupiter.api.Test;

class LiveFoldersTest {

    @Test
    void keysAreEverNewWhileTheSizeStaysTheSame() {
        LiveFolders data = new LiveFolders(1);
        Set<ByteString> writtenKeys = new HashSet<>();
        Set<Integer> sizes = new HashSet<>();
        for (int change = 1; change <= 3 * LiveFolders.FOLDER_COUNT; change++) {
            data.nextChange().stream().filter(RequestOp::hasRequestPut)
                    .forEach(put -> assertTrue(writtenKeys.add(put.getRequestPut().getKey())));
            if (change >= LiveFolders.FOLDER_COUNT) {
                sizes.add(data.expectedValues().entrySet().stream()
                        .mapToInt(row -> row.getKey().length() + row.getValue().size()).sum());
            }
        }
        assertEquals(1, sizes.size());
    }
}
