package kv.integration.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.options.WatchOption;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests what jetcd's watches report when their access changes.
@Tag("long")
@Timeout(90)
class JetcdAccessIT {

    private static final ByteSequence ROOT = bytes("root");
    private static final ByteSequence ANN = bytes("ann");
    private static final ByteSequence KEY = bytes("k");
    private static final ByteSequence END = bytes("l");

    @Test
    void aWatchResumesWhileItHasTheRightAndThenGetsItsError(@TempDir Path folder) throws Exception {
        try (var server = ProcessMember.kvd(folder).start("--bcrypt-cost=4");
                Client anonymous = Client.builder().endpoints(server.clientUrl()).build();
                Client root = logIn(server, ROOT);
                Client ann = logIn(server, ANN)) {
            BlockingQueue<String> withoutLogin = watch(anonymous);
            enableAuthentication(anonymous.getAuthClient());
            put(root, "enabled");
            assertEndsWith("failed to create watch", withoutLogin);

            BlockingQueue<String> ofAnn = watch(ann);
            Auth auth = root.getAuthClient();
            auth.roleGrantPermission(ANN, bytes("x"), bytes("y"), Permission.Type.READ).join();
            put(root, "edited");
            assertEquals("edited", ofAnn.take());

            auth.userChangePassword(ANN, ANN).join();
            put(root, "resumed");
            assertTrue(ofAnn.take().contains("log in and watch again"));
            assertEquals("resumed", afterErrors(ofAnn));

            auth.roleRevokePermission(ANN, KEY, END).join();
            put(root, "secret");
            assertEndsWith("permission denied", ofAnn);
        }
    }

    private static void enableAuthentication(Auth auth) {
        auth.userAdd(ROOT, ROOT).join();
        auth.userGrantRole(ROOT, ROOT).join();
        auth.userAdd(ANN, ANN).join();
        auth.roleAdd(ANN).join();
        auth.roleGrantPermission(ANN, KEY, END, Permission.Type.READ).join();
        auth.userGrantRole(ANN, ANN).join();
        auth.authEnable().join();
    }

    private static Client logIn(ProcessMember server, ByteSequence user) {
        return Client.builder().endpoints(server.clientUrl()).user(user).password(user).build();
    }

    /// Begins a watch, and returns its values and errors.
    private static BlockingQueue<String> watch(Client client) throws InterruptedException {
        var seen = new LinkedBlockingQueue<String>();
        var created = new LinkedBlockingQueue<Object>();
        client.getWatchClient().watch(KEY, WatchOption.builder().withCreateNotify(true).build(),
                response -> {
                    created.add(response);
                    response.getEvents().forEach(
                            event -> seen.add(event.getKeyValue().getValue().toString(UTF_8)));
                }, error -> seen.add("error: " + error.getMessage()));
        created.take();
        return seen;
    }

    private static String afterErrors(BlockingQueue<String> seen) throws InterruptedException {
        String next = seen.take();
        return next.startsWith("error: ") ? afterErrors(seen) : next;
    }

    private static void assertEndsWith(String error, BlockingQueue<String> seen)
            throws InterruptedException {
        for (String next = seen.take(); !next.contains(error); next = seen.take()) {
            assertTrue(next.startsWith("error: "), next);
        }
    }

    private static void put(Client client, String value) {
        client.getKVClient().put(KEY, bytes(value)).join();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
