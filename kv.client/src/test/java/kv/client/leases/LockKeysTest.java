package kv.client.leases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockKeysTest {

    @ParameterizedTest
    @CsvSource({"app/lock/1f, 31, app/lock", "/1f, 31, ''", "job/-1f, -31, job",
        "job/ffffffffffffffe1, -31, job", "job/1f, 32,", "job/1f, 0,", "job/0, 0,", "job/31, 31,",
        "job/a1f, 31,", "job-1f, 31,", "1f, 31,", "job/1f/host, 31,"})
    void aLockKeyEndsWithItsOwnLease(String key, long lease, String name) {
        assertEquals(name, LockKeys.nameOf(ByteString.copyFromUtf8(key), lease)
                .map(ByteString::toStringUtf8).orElse(null));
    }
}
