package kv.integration.access;

import static kv.integration.access.ModelAdministrator.TOPICS;
import static kv.integration.access.ModelAdministrator.USERS;
import static kv.integration.access.ModelAdministrator.V2;
import static kv.integration.access.ModelCluster.base64;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kv.integration.access.AccessModel.Proof;
import kv.integration.access.AccessModel.Reader;
import kv.integration.access.EntranceClient.BasicAuth;
import kv.integration.access.JudgedCall.Kind;
import kv.integration.console.ConsoleClient;

/// Begins the calls of [AccessModelIT], each by a random user at a random entrance. Used by one
/// thread.
final class ModelClients {

    private final AccessModel model;
    private final ModelCluster cluster;
    private final ModelAdministrator root;
    private final Random random;
    private final Map<String, JsonTransport> entrances;
    /// The token of each password that has logged in since the last step, so that the proxy shares
    /// watches.
    private final Map<String, String> tokens = new HashMap<>();
    private int tokensStep;

    /// A reader at an entrance of the v3 API.
    record Client(Reader reader, String entrance, JsonTransport transport, String token) {
    }

    ModelClients(AccessModel model, ModelCluster cluster, ModelAdministrator root, Random random,
            Map<String, JsonTransport> entrances) {
        this.model = model;
        this.cluster = cluster;
        this.root = root;
        this.random = random;
        this.entrances = entrances;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Reader withPassword(String user, String topic) {
        return model.now().enabled() && model.now().users().containsKey(user)
                ? new Reader(user, Proof.PASSWORD, model.now().users().get(user).password(), topic)
                : new Reader(user, Proof.NONE, "", topic);
    }

    /// Chooses a client, and logs it in.
    Client newClient() throws IOException {
        String user = any(USERS);
        String topic = any(TOPICS);
        String entrance = any(entrances.keySet().stream().sorted().toList());
        JsonTransport transport = entrances.get(entrance);
        int choice = random.nextInt(5);
        if (choice == 0) {
            String name = user + "-" + model.now().revoked().size();
            return new Client(new Reader(user, Proof.CERTIFICATE, name, topic), "gRPC with TLS",
                    cluster.withCertificate(name, user), "");
        }
        if (choice == 1) {
            return new Client(new Reader(user, Proof.ISSUER, "", topic), entrance, transport,
                    TokenPlugin.PREFIX + user);
        }
        Reader reader = withPassword(user, topic);
        return new Client(reader, entrance, transport,
                reader.proof() == Proof.NONE ? "" : logIn(reader));
    }

    private String logIn(Reader reader) {
        if (tokensStep != model.lastStep()) {
            tokensStep = model.lastStep();
            tokens.clear();
        }
        return tokens.computeIfAbsent(reader.secret(), password -> ModelCluster.success(
                ModelCluster.call(entrances.get("gRPC"), "Auth/Authenticate",
                        Map.of("name", reader.user(), "password", password), ""))
                .get("token").getAsString());
    }

    /// Begins a call that receives writes, often from an older revision on, and waits until the
    /// member serves or refuses it.
    JudgedCall follow() throws Exception {
        int choice = random.nextInt(10);
        JudgedCall call;
        if (choice < 2) {
            call = waitInV2(choice == 0 ? Kind.V2_POLL : Kind.V2_STREAM);
        } else if (choice == 2 && model.now().enabled()) {
            call = watchInConsole();
        } else {
            call = choice == 3 ? observe(newClient()) : watch(newClient());
        }
        call.awaitFirstResponse();
        return call;
    }

    private int recentWrite(String topic) {
        List<Integer> writes = model.writes(topic, 0);
        return any(writes.subList(Math.max(0, writes.size() - 8), writes.size()));
    }

    JudgedCall watch(Client client) {
        String topic = client.reader().topic();
        int first = recentWrite(topic);
        return start(client, Kind.WATCH, first, "etcdserverpb.Watch/Watch",
                Map.of("create_request", Map.of("key", base64(topic + "/"),
                        "range_end", base64(topic + "0"),
                        "start_revision", root.revisionOf(first))));
    }

    private JudgedCall observe(Client client) {
        String topic = client.reader().topic();
        return start(client, Kind.OBSERVE, model.writes(topic, 0).getLast(),
                "v3electionpb.Election/Observe", Map.of("name", base64(topic)));
    }

    /// Begins a read, with a login that may be outdated.
    JudgedCall read(Client client) {
        boolean streamed = client.entrance().startsWith("gRPC") && random.nextBoolean();
        return start(client, Kind.READ, 0, "etcdserverpb.KV/Range" + (streamed ? "Stream" : ""),
                Map.of("key", base64(client.reader().topic() + "/k")));
    }

    JudgedCall lock(Client client, String name) {
        return start(client, Kind.LOCK, 0, "v3lockpb.Lock/Lock", Map.of("name", base64(name)));
    }

    private JudgedCall start(
            Client client, Kind kind, int firstWrite, String method, Map<String, ?> request) {
        var call = new JudgedCall(model, client.reader(), kind, client.entrance(), firstWrite);
        return call.cancelledBy(
                client.transport().start(method, new Gson().toJson(request), client.token(), call));
    }

    private JudgedCall waitInV2(Kind kind) {
        Reader reader = withPassword(any(USERS), V2);
        int last = model.writes(V2, 0).getLast();
        int first = kind == Kind.V2_POLL ? last + 1 : recentWrite(V2);
        var call = new JudgedCall(model, reader, kind, "v2", first);
        var request = new BasicAuth(
                cluster.http(), cluster.reading().clientUrl(), reader.user(), reader.secret())
                .request("GET", "/v2/keys/k?wait=true&" + (kind == Kind.V2_POLL
                        ? "waitIndex=" + (root.revisionOf(last) + 1)
                        : "stream=true&waitIndex=" + root.revisionOf(first)), "");
        return call.cancelledBy(JsonTransport.send(cluster.http(), request, call));
    }

    private JudgedCall watchInConsole() throws IOException {
        Reader reader = withPassword(any(USERS), any(TOPICS));
        int first = recentWrite(reader.topic());
        var call = new JudgedCall(model, reader, Kind.CONSOLE_WATCH, "console", first);
        var console = new ConsoleClient(cluster.http(), cluster.reading().consoleUrl(), "");
        console.post("login", EntranceClient.loginRequest(reader.user(), reader.secret()));
        var lines = console.get("watch?prefix=%s/&revision=%d".formatted(
                reader.topic(), root.revisionOf(first)), BodyHandlers.ofLines()).body();
        Thread.ofVirtual().start(() -> {
            try {
                lines.forEach(call);
                call.accept(WatchReader.END);
            } catch (UncheckedIOException closed) {
                call.accept(closed + WatchReader.END);
            }
        });
        return call.cancelledBy(lines::close);
    }
}
