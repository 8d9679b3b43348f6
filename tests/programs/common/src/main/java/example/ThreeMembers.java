package example;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import kv.bundle.KvdServer;
import kv.bundle.StartException;

/// The scenario that the example programs share: three members with RocksDB form a cluster, take
/// writes, stop, and restart with their data. It prints its observations.
final class ThreeMembers {

    private static final String ANY_PORT = "http://127.0.0.1:0";
    private static final int LARGE_VALUES = 40;
    private static final int LARGE_BYTES = 50_000;

    private final List<String> peerUrls = new ArrayList<>();
    /// Bound sockets that do not listen, so that no other process gets the peer ports.
    private final List<Socket> portHolders = new ArrayList<>();

    ThreeMembers() throws IOException {
        for (int i = 0; i < 3; i++) {
            var holder = new Socket();
            portHolders.add(holder);
            holder.setReuseAddress(true);
            holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            peerUrls.add("http://127.0.0.1:" + holder.getLocalPort());
        }
    }

    /// @param ownClient reads the key `colour` at a member, with the libraries of the program
    void run(Function<URI, String> ownClient) throws IOException, InterruptedException {
        List<KvdServer> members = startAll();
        write(members.getFirst());
        try {
            member(0).flag("data-dir", "other").start().close();
        } catch (StartException e) {
            System.out.println("refused: " + e.reason());
        }
        members.forEach(KvdServer::close);

        members = startAll();
        for (KvdServer member : members) {
            System.out.println("read: " + ownClient.apply(member.clientUrls().getFirst()));
        }
        members.forEach(KvdServer::close);
    }

    private KvdServer.Builder member(int i) {
        return KvdServer.builder().flag("name", "m" + i).flag("data-dir", Path.of("data", "m" + i))
                .flag("listen-client-urls", ANY_PORT).flag("advertise-client-urls", ANY_PORT)
                .flag("listen-peer-urls", peerUrls.get(i))
                .flag("initial-advertise-peer-urls", peerUrls.get(i))
                .flag("initial-cluster", "m0=%s,m1=%s,m2=%s".formatted(peerUrls.toArray()));
    }

    private List<KvdServer> startAll() {
        List<KvdServer> members = List.of(member(0).start(), member(1).start(), member(2).start());
        members.forEach(member -> member.ready().join());
        return members;
    }

    /// Leaves a blob file with live and deleted values, which the last defragmentation must free.
    private static void write(KvdServer member) throws IOException, InterruptedException {
        post(member, "kv/put", "{'key':'%s','value':'%s'}".formatted(text("colour"), text("red")));
        byte[] large = new byte[LARGE_BYTES];
        for (int i = 0; i < LARGE_VALUES; i++) {
            new Random(i).nextBytes(large);
            post(member, "kv/put", "{'key':'%s','value':'%s'}".formatted(
                    text("large/" + i), Base64.getEncoder().encodeToString(large)));
        }
        post(member, "maintenance/defragment", "{}");
        String revision = post(member, "kv/deleterange",
                "{'key':'%s','range_end':'%s'}".formatted(text("large/1"), text("large0")))
                .replaceFirst("(?s).*\"revision\":\"(\\d+)\".*", "$1");
        post(member, "kv/compaction", "{'revision':%s,'physical':true}".formatted(revision));
        post(member, "maintenance/defragment", "{}");
        System.out.println("bytes of files: " + post(member, "maintenance/status", "{}")
                .replaceFirst("(?s).*\"dbSize\":\"(\\d+)\".*", "$1"));
    }

    private static String text(String plain) {
        return Base64.getEncoder().encodeToString(plain.getBytes(StandardCharsets.UTF_8));
    }

    /// The value in the JSON of a response.
    static String valueIn(String json) {
        return new String(Base64.getDecoder().decode(
                json.replaceFirst("(?s).*\"value\":\"(.*?)\".*", "$1")), StandardCharsets.UTF_8);
    }

    /// The JSON of a request for the key `colour`.
    static String request() {
        return "{\"key\":\"" + text("colour") + "\"}";
    }

    private static String post(KvdServer member, String path, String json)
            throws IOException, InterruptedException {
        return post(member.clientUrls().getFirst(), path, json.replace('\'', '"'));
    }

    static String post(URI url, String path, String json) throws IOException, InterruptedException {
        try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(url.resolve("/v3/" + path))
                            .POST(HttpRequest.BodyPublishers.ofString(json)).build(),
                    HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(path + ": " + response.body());
            }
            return response.body();
        }
    }
}
