package kv.plugin.api.v2.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Tree;
import kv.plugin.api.v2.tree.V2Failure;
import kv.tck.http.TestExchange;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// Keys and forms at the limits of a request.
class KeyStretchTest {

    private static final int LIMIT = 1 << 20;

    private static void put(String path, String form) {
        var exchange = new TestExchange("PUT", "/v2/keys" + path, form)
                .withHeader("Content-Type", "application/x-www-form-urlencoded");
        ((KeyRequest.Run) KeyRequest.read(exchange, "/v2/keys", 1)).command()
                .run(new Draft(new Tree(0), 1));
    }

    @Test
    void keys() {
        Stretch.upTo(LIMIT, path -> put(path, "")).orRefusedWith(V2Failure.class)
                .check("<</a>>", "<</a/..>>/b");
    }

    @Test
    void formsAndMembers() {
        Stretch.upTo(LIMIT, form -> put("/a", form))
                .check("value=<<%41+>>", "<<a{n}=b&>>", "<<value=&>>", "ttl=<<0>>1");
        Stretch.upTo(LIMIT / 8, PeerUrls::read).orRefusedWith(IllegalArgumentException.class)
                .check("{\"peerURLs\":[<<\"http://a{n}:1\",>>\"http://b:1\"]}",
                        "{\"peerURLs\":<<[>><<]>>}");
    }

    @Test
    void aLongTextIsRefusedIfItsEscapesWouldMoreThanDoubleIt() {
        put("/a", "value=" + "<".repeat(LIMIT / 5));
        put("/a", "value=" + "\"".repeat(2 * LIMIT));
        String text = "<".repeat(LIMIT / 5 + 1);
        assertTooLarge("/a", "value=" + text);
        assertTooLarge("/a", "prevValue=" + text);
        assertTooLarge("/" + "%3C".repeat(text.length()), "");
    }

    private static void assertTooLarge(String path, String form) {
        assertEquals("etcdserver: request is too large",
                assertThrows(V2Failure.class, () -> put(path, form)).getMessage());
    }

    @Test
    void aNewKeyHasLimitedLevelsAndDirectories() {
        put("/a".repeat(128), "");
        assertEquals("the key has more than 128 levels",
                assertThrows(V2Failure.class, () -> put("/a".repeat(129), "")).getMessage());
        assertEquals("the paths of the key's new directories exceed 1 MiB", assertThrows(
                V2Failure.class, () -> put("/" + "a".repeat(LIMIT / 2) + "/b/c", "")).getMessage());
    }
}
