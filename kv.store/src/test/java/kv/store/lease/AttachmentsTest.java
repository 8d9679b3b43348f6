package kv.store.lease;

import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.store.index.KeyIndex;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AttachmentsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 64, 900, 5_000, 50_000})
    void releasesTheEntriesOfRemovedKeys(int keyBytes) {
        Attachments attachments = new Attachments(new KeyIndex(), unused -> true, 0);
        byte[] key = new byte[keyBytes];
        int leases = 500 + 2_000_000 / (100 + keyBytes);
        int attached = leases / 20;
        for (int lease = 1; lease <= leases; lease++) {
            attachments.add(lease, key);
            if (lease > attached) {
                attachments.remove(lease - attached, key);
            }
        }
        int entries = 0;
        for (var cursor = attachments.state().root().cursor(new byte[0], null); cursor.next();) {
            entries++;
        }
        assertTrue(entries < 2 * attached, entries + " entries for " + attached + " keys");
    }
}
