package kv.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import kv.junit.ClientLink;
import kv.junit.KvdCluster;
import kv.testing.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A member with two clients: one whose link and requests a test breaks, and one that works.
@Timeout(120)
abstract class Testbed {

    /// Longer than any test, so that no expiry hides a key that was left behind.
    static final Duration LONG = Duration.ofMinutes(10);
    static final Duration SHORT_TTL = Duration.ofSeconds(2);

    @RegisterExtension
    static final KvdCluster CLUSTER = KvdCluster.of(1);

    final ClientLink link = CLUSTER.newLink();
    final RequestFaults faults = new RequestFaults();
    final Client client = Client.builder().endpoints(link.clientUrls()).interceptor(faults).build();
    final Client other = Client.builder().endpoints(CLUSTER.clientUrls()).build();
    final KV kv = other.getKVClient();

    @AfterEach
    void closeClients() {
        client.close();
        deleteAll("");
        other.close();
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    static <T> Future<T> inBackground(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    long put(String key, String value) {
        return kv.put(bytes(key), bytes(value)).join().getHeader().getRevision();
    }

    void deleteAll(String prefix) {
        kv.delete(bytes(prefix.isEmpty() ? "\0" : prefix), DeleteOption.builder()
                .withRange(bytes(prefix.isEmpty() ? "\0" : prefix + "~")).build()).join();
    }

    List<KeyValue> keys(String prefix) {
        return kv.get(bytes(prefix), GetOption.builder().isPrefix(true).build()).join().getKvs();
    }

    List<String> values(String prefix) {
        return keys(prefix).stream().map(entry -> entry.getValue().toString(UTF_8)).toList();
    }

    void awaitKeys(String prefix, int count) {
        Polling.await(() -> keys(prefix).size() == count, () -> keys(prefix).size() + " keys");
    }
}
