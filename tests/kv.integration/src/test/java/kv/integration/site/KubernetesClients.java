package kv.integration.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.RpcClient;
import kv.harness.RunningProcess;
import kv.integration.program.KubeApiServer;

/// A kube-apiserver behind the load balancer, and a client that watches its ConfigMaps. Like an
/// informer, the client resumes a watch that has ended, and lists again only after an error event.
final class KubernetesClients implements AutoCloseable {

    private static final String PATH = "/api/v1/namespaces/default/configmaps";
    private static final String KEYS = "/registry/configmaps/default";

    private final KubeApiServer api;
    private final ExternalCommand kubectl;
    /// The resource version of each object, as the watching client knows it.
    private final Map<String, Long> watched = new TreeMap<>();
    private long watchedVersion;
    private RunningProcess watch;

    /// @param user a user's folder from `kvd init`
    KubernetesClients(Path directory, Path user) throws IOException {
        api = new KubeApiServer(directory, URI.create("https://127.0.0.1:6443"),
                "https://issuer.invalid",
                URI.create("https://" + SiteNetwork.BALANCER + ":" + SiteNetwork.CLIENT_PORT),
                "--etcd-cafile=" + user.resolve("ca.pem"),
                "--etcd-certfile=" + user.resolve("user.pem"),
                "--etcd-keyfile=" + user.resolve("user.key"));
        api.awaitReady();
        kubectl = api.kubectl();
        relist();
        startWatch();
    }

    void create(String name) throws IOException {
        Await.until("kube-apiserver creates " + name, () -> {
            CommandResult result = kubectl.run("create", "configmap", name);
            return result.exitCode() == 0 || result.err().contains("already exists");
        });
    }

    void delete(String name) throws IOException {
        kubectl.succeed("delete", "configmap", name, "--wait=false");
    }

    /// Expects these objects in the store, and their versions in the cache and at the client.
    void awaitEqualTo(RpcClient store, String... names) throws IOException {
        Map<String, Long> stored = new TreeMap<>();
        store.range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(KEYS + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(KEYS + "0"))).getKvsList()
                .forEach(pair -> stored.put(
                        pair.getKey().toStringUtf8().substring(KEYS.length() + 1),
                        pair.getModRevision()));
        assertEquals(List.of(names), List.copyOf(stored.keySet()));
        Await.until("the cache has " + stored, () -> stored.equals(versions(listCache())));
        Await.until("the watching client has " + stored, () -> {
            followWatch();
            return stored.equals(watched);
        });
    }

    private JsonObject listCache() throws IOException {
        return JsonParser.parseString(kubectl.succeed("get", "--raw", PATH + "?resourceVersion=0"))
                .getAsJsonObject();
    }

    private void relist() throws IOException {
        JsonObject list = listCache();
        watched.clear();
        watched.putAll(versions(list));
        watchedVersion = version(list);
    }

    private void startWatch() throws IOException {
        watch = kubectl.start("get", "--raw", PATH + "?watch=1&resourceVersion=" + watchedVersion);
    }

    /// Applies all events of the current watch; applying them again changes nothing.
    private void followWatch() throws IOException {
        boolean ended = !watch.isAlive();
        String log = watch.log();
        for (String line : log.substring(0, log.lastIndexOf('\n') + 1).lines().toList()) {
            if (line.startsWith("{")) {
                onEvent(JsonParser.parseString(line).getAsJsonObject());
            }
        }
        if (ended) {
            startWatch();
        }
    }

    private void onEvent(JsonObject event) throws IOException {
        String type = event.get("type").getAsString();
        JsonElement object = event.get("object");
        if (type.equals("ERROR")) {
            relist();
            return;
        }
        watchedVersion = version(object);
        if (type.equals("DELETED")) {
            watched.remove(metadata(object, "name"));
        } else {
            watched.put(metadata(object, "name"), watchedVersion);
        }
    }

    private static Map<String, Long> versions(JsonObject list) {
        Map<String, Long> versions = new TreeMap<>();
        for (JsonElement item : list.getAsJsonArray("items")) {
            versions.put(metadata(item, "name"), version(item));
        }
        return versions;
    }

    private static long version(JsonElement object) {
        return Long.parseLong(metadata(object, "resourceVersion"));
    }

    private static String metadata(JsonElement object, String field) {
        return object.getAsJsonObject().getAsJsonObject("metadata").get(field).getAsString();
    }

    @Override
    public void close() {
        watch.kill();
        api.close();
    }
}
