package kv.integration.wire;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// Random calls of all services, determined by a seed. The callers are users whose roles and
/// permissions change meanwhile, and authentication is sometimes off. Each call is a step that
/// [Replay] can run; a third of those with one response go through the JSON gateway.
public final class RandomCalls {

    private static final String ROOT = "root";
    private static final int USERS = 4;
    private static final int ROLES = 3;
    private static final int KEYS = 24;
    private static final int SESSIONS = 3;
    private static final int CALLS_WITHOUT_USERS = 40;
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames();

    /// Paths of the gateway for the calls of [RandomRequests].
    private static final Map<String, String> PATHS = Map.of(
            "etcdserverpb.KV/Range", "kv/range",
            "etcdserverpb.KV/Put", "kv/put",
            "etcdserverpb.KV/DeleteRange", "kv/deleterange",
            "etcdserverpb.KV/Txn", "kv/txn",
            "etcdserverpb.KV/Compact", "kv/compaction",
            "etcdserverpb.Lease/LeaseGrant", "lease/grant",
            "etcdserverpb.Lease/LeaseRevoke", "lease/revoke",
            "etcdserverpb.Lease/LeaseTimeToLive", "lease/timetolive",
            "etcdserverpb.Lease/LeaseLeases", "lease/leases",
            "etcdserverpb.Maintenance/HashKV", "maintenance/hashkv");

    private final SplittableRandom random;
    private final RandomRequests requests;
    private final boolean several;
    private final Deque<JsonObject> first = new ArrayDeque<>();
    /// The range ends of all grants so far, by role and key.
    private final Map<String, Set<String>> grantedEnds = new HashMap<>();
    private RandomRequests.Asked asked;
    /// Number of calls until authentication is turned on again; 0 while it is on.
    private int off;
    private int compactions;

    /// @param several whether the calls go to several members. Then there are no calls whose
    ///        response depends on what a member has already applied.
    public RandomCalls(long seed, boolean several) {
        random = new SplittableRandom(seed);
        requests = new RandomRequests(seed, false);
        this.several = several;
        first.add(auth("UserAdd", "user/add", "name", ROOT, "password", password(ROOT)));
        first.add(auth("RoleAdd", "role/add", "name", ROOT));
        first.add(auth("UserGrantRole", "user/grant", "user", ROOT, "role", ROOT));
        for (int i = 0; i < USERS; i++) {
            first.add(auth("UserAdd", "user/add",
                    "name", "u" + i, "password", password("u" + i)));
            first.add(auth("RoleAdd", "role/add", "name", "r" + i % ROLES));
            first.add(grant("r" + i % ROLES));
            first.add(auth("UserGrantRole", "user/grant",
                    "user", "u" + i, "role", "r" + i % ROLES));
        }
        enable();
    }

    private void enable() {
        first.add(auth("AuthEnable", "enable"));
        first.add(login(ROOT));
        for (int i = 0; i < USERS; i++) {
            first.add(login("u" + i));
        }
    }

    /// The next call.
    public JsonObject next() throws InvalidProtocolBufferException {
        asked = null;
        if (off > 0 && --off == 0) {
            enable();
        }
        if (!first.isEmpty()) {
            return first.remove();
        }
        int kind = random.nextInt(100);
        if (kind < 60) {
            return by(caller(), data());
        }
        if (kind < 84) {
            return by(random(70) ? ROOT : caller(), administration());
        }
        if (kind < 92) {
            return by(caller(), maintenance());
        }
        return by(caller(), random(50) ? session() : stream());
    }

    /// Must be called after each call, because later ones depend on the response.
    ///
    /// @param observed the response, as [Replay] returns it
    public void answered(JsonObject step, JsonObject observed) {
        String text = observed.toString();
        if (text.contains("invalid auth token") && step.has("caller")) {
            first.add(login(step.get("caller").getAsString()));
        } else if (step.toString().contains("auth/disable") && !text.contains("etcdserver:")) {
            off = CALLS_WITHOUT_USERS;
        } else if (step.toString().contains("kv/compaction") && !text.contains("etcdserver:")) {
            compactions++;
        }
        if (asked != null && observed.has("resp")) {
            JsonElement header = observed.getAsJsonObject("resp").get("header");
            if (header != null && header.getAsJsonObject().has("revision")) {
                requests.answered(
                        asked, header.getAsJsonObject().get("revision").getAsLong());
            }
        }
    }

    private String caller() {
        int kind = random.nextInt(20);
        return kind < 6 ? ROOT : kind < 18 ? "u" + random.nextInt(USERS) : kind < 19 ? "" : "bad";
    }

    /// Adds the caller's token, and sends some calls as JSON.
    private JsonObject by(String caller, JsonObject step) {
        if (caller.isEmpty()) {
            return step;
        }
        step.addProperty("caller", caller);
        JsonObject metadata = new JsonObject();
        if (step.has("path") && random(33)) {
            step.addProperty("http", "POST /v3/" + step.remove("path").getAsString());
            step.remove("rpc");
            metadata.addProperty("Authorization", "${" + caller + "}");
            step.add("headers", metadata);
        } else {
            metadata.addProperty("token", "${" + caller + "}");
            step.add("md", metadata);
        }
        return step;
    }

    /// A request for keys or leases. A range may be sorted by a field that is equal for several
    /// keys.
    private JsonObject data() throws InvalidProtocolBufferException {
        do {
            asked = requests.next();
        } while (several && local(asked.method())
                || asked.request().getSerializedSize() > 100_000);
        JsonObject request = JsonParser.parseString(PRINTER.print(asked.request()))
                .getAsJsonObject();
        if (several) {
            request.remove("serializable");
        }
        JsonObject step = step(asked.method(), PATHS.get(asked.method()), request);
        unordered(step, "leases", "keys");
        if (asked.request().toString().contains("sort_target")) {
            unordered(step, "kvs");
        }
        return step;
    }

    private static boolean local(String method) {
        return method.startsWith("etcdserverpb.Maintenance/")
                || method.equals("etcdserverpb.Lease/LeaseLeases");
    }

    private JsonObject administration() {
        String user = "u" + random.nextInt(USERS);
        String role = "r" + random.nextInt(ROLES);
        return switch (random.nextInt(16)) {
            case 0 -> auth("UserAdd", "user/add", "name", user, "password", password(user));
            case 1 -> auth("UserDelete", "user/delete", "name", random(10) ? ROOT : user);
            case 2 -> auth("UserGet", "user/get", "name", user);
            case 3 -> auth("UserList", "user/list");
            case 4 -> auth("UserChangePassword", "user/changepw",
                    "name", user, "password", password(user));
            case 5, 6 -> auth("UserGrantRole", "user/grant",
                    "user", user, "role", random(10) ? ROOT : role);
            case 7 -> auth("UserRevokeRole", "user/revoke",
                    "name", random(10) ? ROOT : user, "role", random(30) ? ROOT : role);
            case 8 -> auth("RoleAdd", "role/add", "name", role);
            case 9 -> auth("RoleGet", "role/get", "role", random(10) ? ROOT : role);
            case 10 -> auth("RoleList", "role/list");
            case 11 -> auth("RoleDelete", "role/delete", "role", random(5) ? ROOT : role);
            case 12, 13 -> grant(role);
            case 14 -> auth("RoleRevokePermission", "role/revoke",
                    "role", role, "key", key(), "range_end", end());
            default -> random(40) ? auth("AuthStatus", "status")
                    : random(50) ? auth("AuthDisable", "disable") : wrongLogin(user);
        };
    }

    private JsonObject grant(String role) {
        String type = random(40) ? "READ" : random(50) ? "WRITE" : "READWRITE";
        String key = key();
        String end = end();
        Set<String> ends = grantedEnds.computeIfAbsent(role + " " + key, _ -> new HashSet<>());
        // etcd may fail to narrow one of several ranges with the same key, which kvd refuses.
        boolean ambiguous = !ends.add(end) && ends.size() > 1;
        JsonObject permission =
                object("permType", ambiguous ? "READWRITE" : type, "key", key, "range_end", end);
        JsonObject request = object("name", role);
        request.add("perm", permission);
        return step("etcdserverpb.Auth/RoleGrantPermission", "auth/role/grant", request);
    }

    private static String password(String user) {
        return "secret of " + user;
    }

    private static JsonObject login(String user) {
        JsonObject step = auth("Authenticate", "authenticate",
                "name", user, "password", password(user));
        step.add("save", object(user, "$.token"));
        return step;
    }

    private static JsonObject wrongLogin(String user) {
        return auth("Authenticate", "authenticate", "name", user, "password", "wrong");
    }

    private JsonObject maintenance() {
        return switch (random.nextInt(several ? 6 : 7)) {
            case 0 -> step("etcdserverpb.Maintenance/Status", "maintenance/status", object());
            case 1 -> step("etcdserverpb.Cluster/MemberList", "cluster/member/list", object());
            case 2 -> step("etcdserverpb.Cluster/MemberRemove", "cluster/member/remove",
                    object("ID", "77"));
            case 3 -> step("etcdserverpb.Cluster/MemberPromote", "cluster/member/promote",
                    object("ID", "77"));
            case 4 -> step("etcdserverpb.Maintenance/Alarm", "maintenance/alarm", object());
            case 5 -> step("etcdserverpb.Maintenance/Defragment",
                    "maintenance/defragment", object());
            default -> step("etcdserverpb.Maintenance/MoveLeader",
                    "maintenance/transfer-leadership", object("targetID", "77"));
        };
    }

    /// A lock or an election. Each name is always used with the same lease, so no call waits for
    /// another session. The names change with each compaction, after which kvd writes a key again
    /// that etcd leaves as it is; see docs/reference/differences.md.
    private JsonObject session() {
        int session = random.nextInt(SESSIONS);
        String queue = "k/" + (char) ('a' + session) + "-session" + compactions;
        String name = bytes(queue);
        String lease = Integer.toString(1000 + session);
        return switch (random.nextInt(4)) {
            case 0 -> step("v3lockpb.Lock/Lock", "lock/lock",
                    object("name", name, "lease", lease));
            case 1 -> step("v3lockpb.Lock/Unlock", "lock/unlock", object("key",
                    bytes(queue + "/" + Integer.toHexString(1000 + session))));
            case 2 -> step("v3electionpb.Election/Campaign", "election/campaign",
                    object("name", name, "lease", lease, "value", bytes("me")));
            default -> step("v3electionpb.Election/Leader", "election/leader",
                    object("name", name));
        };
    }

    private JsonObject stream() {
        JsonObject step = new JsonObject();
        JsonObject request = object("key", key(), "range_end", end());
        switch (random.nextInt(3)) {
            case 0 -> {
                step.addProperty("rpc", "etcdserverpb.Watch/Watch");
                JsonObject create = new JsonObject();
                create.add("create_request", request);
                request = create;
                step.addProperty("expect", 1);
            }
            case 1 -> {
                step.addProperty("rpc", "etcdserverpb.Lease/LeaseKeepAlive");
                request = object("ID", Integer.toString(1000 + random.nextInt(6)));
                step.addProperty("expect", 1);
            }
            default -> step.addProperty("rpc", "etcdserverpb.KV/RangeStream");
        }
        JsonArray send = new JsonArray();
        send.add(request);
        step.add("send", send);
        return step;
    }

    private String key() {
        return bytes("k/" + (char) ('a' + random.nextInt(KEYS)));
    }

    private String end() {
        return random(50) ? key() : random(50) ? "" : random(80) ? bytes("k0") : bytes("\0");
    }

    private static String bytes(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static JsonObject auth(String method, String path, String... fields) {
        return step("etcdserverpb.Auth/" + method, "auth/" + path, object(fields));
    }

    private static JsonObject step(String method, String path, JsonObject request) {
        JsonObject step = new JsonObject();
        step.addProperty("rpc", method);
        step.addProperty("path", path);
        step.add("req", request);
        return step;
    }

    private static JsonObject object(String... fields) {
        JsonObject object = new JsonObject();
        for (int i = 0; i < fields.length; i += 2) {
            object.addProperty(fields[i], fields[i + 1]);
        }
        return object;
    }

    private static void unordered(JsonObject step, String... paths) {
        JsonArray all = step.has("unordered") ? step.getAsJsonArray("unordered") : new JsonArray();
        List.of(paths).forEach(all::add);
        step.add("unordered", all);
    }

    private boolean random(int percent) {
        return random.nextInt(100) < percent;
    }
}
