package kv.integration.console;

import com.google.gson.JsonObject;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kv.harness.Await;
import kv.harness.ProcessMember;

/// The sample data for the console's screenshots: the keys, leases, users and requests of
/// Kubernetes and of a shop.
final class PictureWorkload implements AutoCloseable {

    static final String PASSWORD = "root-password";
    static final String SETTINGS_KEY = "/shop/config/checkout";

    private static final List<String> SERVICES = List.of("cart", "checkout", "search", "stock");
    private static final Map<String, String> PREFIXES =
            Map.of("apiserver", "/registry/", "shop", "/shop/");

    private final List<ConsoleClient> gateways = new ArrayList<>();
    private final Map<String, String> tokens = new HashMap<>();
    private final CompletableFuture<Void> load;
    private volatile boolean closed;

    /// Fills an empty cluster, turns authentication on, and sends requests until it is closed.
    PictureWorkload(HttpClient http, List<ProcessMember> members) {
        members.forEach(member -> gateways.add(new ConsoleClient(http, member.clientUrl(), "")));
        addUsers();
        SERVICES.forEach(this::deploy);
        for (int timeout : List.of(2000, 1500, 800)) {
            put("shop", SETTINGS_KEY, """
                    {"currency":"EUR","timeoutMs":%d,"retries":3,"payments":["card","invoice"]}\
                    """.formatted(timeout), "0");
        }
        load = CompletableFuture.runAsync(this::run, Thread.ofPlatform().daemon()::start);
    }

    private void addUsers() {
        addUser("root");
        PREFIXES.forEach((name, prefix) -> {
            addUser(name);
            call("root", "auth/role/grant", "{'name':'%s','perm':{'permType':'READWRITE',%s}}"
                    .formatted(name, prefixRangeJson(prefix)));
        });
        call("root", "auth/enable", "{}");
        for (String name : List.of("root", "apiserver", "shop")) {
            tokens.put(name, call(name, "auth/authenticate", credentials(name))
                    .get("token").getAsString());
        }
    }

    private void addUser(String name) {
        call("root", "auth/user/add", credentials(name));
        call("root", "auth/role/add", "{'name':'" + name + "'}");
        call("root", "auth/user/grant", "{'user':'%s','role':'%1$s'}".formatted(name));
    }

    private void deploy(String service) {
        for (String kind : List.of("configmaps", "deployments", "pods", "secrets", "services")) {
            put("apiserver", "/registry/" + kind + "/shop/" + service,
                    "{\"metadata\":{\"name\":\"" + service + "\",\"namespace\":\"shop\"}}", "0");
        }
        put("shop", "/shop/config/" + service, "{\"timeoutMs\":2500}", "0");
        for (int i = 1; i <= 2; i++) {
            int host = 2 * SERVICES.indexOf(service) + i;
            String lease = call("shop", "lease/grant", "{'TTL':" + (600 + 300 * host) + "}")
                    .get("ID").getAsString();
            put("shop", "/shop/instances/" + service + "-" + i, "10.0.1." + host + ":8080", lease);
            if (host <= 3) {
                enqueue("/shop/locks/prices", "", lease);
            } else if (service.equals("stock")) {
                enqueue("/shop/leaders/stock", service + "-" + i, lease);
            }
        }
    }

    private void enqueue(String lock, String value, String lease) {
        put("shop", lock + "/" + Long.toHexString(Long.parseLong(lease)), value, lease);
    }

    private void run() {
        for (int round = 0; !closed; round++) {
            String service = SERVICES.get(round % SERVICES.size());
            put("shop", "/shop/stock/item-" + (1000 + round * 37 % 400),
                    "{\"available\":" + round * 7 % 90 + "}", "0");
            if (round % 3 == 0) {
                put("apiserver", "/registry/leases/shop/" + service,
                        "{\"holderIdentity\":\"" + service + "-1\"}", "0");
            }
            call("shop", "kv/range", "{" + prefixRangeJson("/shop/config/") + "}");
            call("apiserver", "kv/range", "{" + prefixRangeJson("/registry/pods/") + "}");
            // The pause follows a slow sine wave, so that the charts are not flat.
            Await.pause(Math.round(200 + 80 * Math.sin(round / 90.0)));
        }
    }

    private void put(String user, String key, String value, String lease) {
        call(user, "kv/put", "{'key':'%s','value':'%s','lease':'%s'}"
                .formatted(base64(key), base64(value), lease));
    }

    /// The shop writes at one member and reads at another, so that the charts show traffic at each
    /// member.
    private JsonObject call(String user, String method, String json) {
        int member = user.equals("shop") ? (method.equals("kv/range") ? 2 : 1) : 0;
        String[] headers = tokens.containsKey(user)
                ? new String[] {"Authorization", tokens.get(user)} : new String[0];
        return gateways.get(member).change("/v3/" + method, json, headers);
    }

    private static String credentials(String name) {
        return "{'name':'" + name + "','password':'" + PASSWORD + "'}";
    }

    private static String prefixRangeJson(String prefix) {
        return "'key':'%s','range_end':'%s'"
                .formatted(base64(prefix), base64(prefix.replaceFirst("/$", "0")));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Stops sending requests, and throws if a request has failed.
    @Override
    public void close() {
        closed = true;
        load.join();
    }
}
