import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import kv.server.Kvd;
import kv.server.StartException;

/// Starts two members with TLS between them, and writes a key at each.
public final class Main {

    private Main() {
    }

    public static void main(String[] peerUrls) throws Exception {
        try (Kvd first = start(0, peerUrls); Kvd second = start(1, peerUrls);
                HttpClient client = HttpClient.newHttpClient()) {
            for (Kvd member : List.of(first, second)) {
                member.ready().join();
                URI url = member.clientUrls().getFirst();
                client.send(HttpRequest.newBuilder(url.resolve("/health")).build(),
                        HttpResponse.BodyHandlers.discarding());
                int status = client.send(HttpRequest.newBuilder(url.resolve("/v3/kv/put"))
                        .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}")).build(),
                        HttpResponse.BodyHandlers.discarding()).statusCode();
                System.out.println("put: " + status);
            }
        } catch (StartException e) {
            System.out.println("refused: " + e.getMessage());
        }
    }

    private static Kvd start(int i, String[] peerUrls) {
        String anyPort = "http://127.0.0.1:0";
        return Kvd.builder().flag("name", "m" + i).flag("data-dir", "data/m" + i)
                .flag("storage-engine", "heap").flag("peer-auto-tls", true)
                .flag("listen-client-urls", anyPort).flag("advertise-client-urls", anyPort)
                .flag("listen-peer-urls", peerUrls[i])
                .flag("initial-advertise-peer-urls", peerUrls[i])
                .flag("initial-cluster", "m0=" + peerUrls[0] + ",m1=" + peerUrls[1]).start();
    }
}
