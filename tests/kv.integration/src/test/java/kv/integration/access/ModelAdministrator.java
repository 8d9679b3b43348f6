package kv.integration.access;

import static kv.integration.access.AccessModel.ROOT;
import static kv.integration.access.ModelCluster.base64;
import static kv.integration.access.ModelCluster.success;

import com.google.gson.JsonArray;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import kv.integration.access.AccessModel.User;
import kv.integration.access.EntranceClient.BasicAuth;

/// Makes the steps of [AccessModelIT] in the cluster and in the [AccessModel]. Used by one thread.
///
/// The topic `a` has the keys that begin with `a`, of which `a/k` is written. The topic [#V2] is
/// the key `/k` of the v2 API.
final class ModelAdministrator {

    static final List<String> USERS = List.of("ann", "bob", "eve");
    static final List<String> TOPICS = List.of("a", "b");
    static final String V2 = "v2";

    /// Has the role `root`. No plugin may admit the user `root`.
    private static final String ADMIN = "admin";
    /// Unlike a signed token, the plugin's token outlasts changes of users.
    private static final String TOKEN = TokenPlugin.PREFIX + ADMIN;

    private final AccessModel model;
    private final ModelCluster cluster;
    private final JsonTransport writing;
    private final JsonTransport reading;
    /// The revision or v2 index of each write, by its step.
    private final Map<Integer, Long> revisions = new HashMap<>();

    ModelAdministrator(AccessModel model, ModelCluster cluster) {
        this.model = model;
        this.cluster = cluster;
        writing = cluster.connect(cluster.writing().clientUrl());
        reading = cluster.connect(cluster.reading().clientUrl());
        for (String topic : TOPICS) {
            call("Auth/RoleAdd", Map.of("name", topic));
            grantPermission(topic);
        }
        for (String name : List.of(ROOT, ADMIN)) {
            call("Auth/UserAdd", Map.of("name", name, "password", name));
            call("Auth/UserGrantRole", Map.of("user", name, "role", ROOT));
        }
        USERS.forEach(this::addUser);
        toggleRole(USERS.getFirst(), ROOT);
        writeAll();
    }

    private String call(String method, Map<String, ?> request) {
        String response = ModelCluster.call(writing, method, request, TOKEN);
        success(response);
        return response;
    }

    /// Changes users or roles at random. The chances make a right more likely to exist than not.
    void changeAccess(Random random) {
        String name = USERS.get(random.nextInt(USERS.size()));
        String topic = TOPICS.get(random.nextInt(TOPICS.size()));
        int choice = random.nextInt(12);
        User user = model.now().users().get(name);
        if (user == null) {
            addUser(name);
        } else if (choice == 0 || choice < 5 && !model.now().enabled()) {
            toggleAuthentication();
        } else if (choice == 1) {
            model.add(state -> state.withUser(name, null));
            call("Auth/UserDelete", Map.of("name", name));
        } else if (choice < 4) {
            String password = newPassword();
            model.add(state -> state.withUser(name, new User(password, user.roles())));
            call("Auth/UserChangePassword", Map.of("name", name, "password", password));
        } else if (choice < 6) {
            togglePermission(model.now().emptyRoles().stream().findFirst().orElse(topic));
        } else {
            toggleRole(name, choice < 9 ? ROOT : topic);
        }
    }

    private String newPassword() {
        return "password-" + model.lastStep();
    }

    private void addUser(String name) {
        String password = newPassword();
        model.add(state -> state.withUser(name, new User(password, Set.of())));
        call("Auth/UserAdd", Map.of("name", name, "password", password));
        TOPICS.forEach(topic -> toggleRole(name, topic));
    }

    private void toggleAuthentication() {
        boolean enable = !model.now().enabled();
        model.add(state -> state.withEnabled(enable));
        call(enable ? "Auth/AuthEnable" : "Auth/AuthDisable", Map.of());
    }

    private void toggleRole(String name, String role) {
        User user = model.now().users().get(name);
        model.add(state -> state.withUser(
                name, new User(user.password(), AccessModel.toggled(user.roles(), role))));
        if (user.roles().contains(role)) {
            call("Auth/UserRevokeRole", Map.of("name", name, "role", role));
        } else {
            call("Auth/UserGrantRole", Map.of("user", name, "role", role));
        }
    }

    private void togglePermission(String topic) {
        model.add(state -> state.withPermissionToggled(topic));
        if (model.now().emptyRoles().contains(topic)) {
            call("Auth/RoleRevokePermission",
                    Map.of("role", topic, "key", base64(topic), "range_end", base64(topic + "~")));
        } else {
            grantPermission(topic);
        }
    }

    private void grantPermission(String topic) {
        call("Auth/RoleGrantPermission", Map.of("name", topic, "perm", Map.of(
                "permType", "READWRITE", "key", base64(topic), "range_end", base64(topic + "~"))));
    }

    /// Writes each topic once.
    void writeAll() {
        for (String topic : TOPICS) {
            int step = model.add(state -> state.withWrite(topic));
            revisions.put(step, put(topic + "/k", JudgedCall.value(step)));
        }
        int step = model.add(state -> state.withWrite(V2));
        revisions.put(step, success(
                new BasicAuth(cluster.http(), cluster.writing().clientUrl(), ADMIN, TOKEN)
                        .send("PUT", "/v2/keys/k?value=" + JudgedCall.value(step), "").body())
                .getAsJsonObject("node").get("modifiedIndex").getAsLong());
    }

    /// The revision or v2 index of a write.
    long revisionOf(int step) {
        return revisions.get(step);
    }

    /// Writes a key that is no step, and returns the revision.
    long put(String key, String value) {
        return success(call("KV/Put", Map.of("key", base64(key), "value", base64(value))))
                .getAsJsonObject("header").get("revision").getAsLong();
    }

    void delete(String key) {
        call("KV/DeleteRange", Map.of("key", base64(key)));
    }

    /// Counts the keys with a prefix. Afterwards, the clients' member has applied all steps.
    int count(String prefix) {
        return success(ModelCluster.call(reading, "KV/Range",
                Map.of("key", base64(prefix), "range_end", base64(prefix + "~")), TOKEN))
                .get("kvs") instanceof JsonArray pairs ? pairs.size() : 0;
    }
}
