package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/// Calls the console's API with one cookie. Single quotes in JSON stand for double ones.
public final class ConsoleClient {

    private final HttpClient http;
    private final URI console;
    private String cookie;

    /// @param cookie as `name=value`; empty for none
    public ConsoleClient(HttpClient http, URI console, String cookie) {
        this.http = http;
        this.console = console;
        this.cookie = cookie;
    }

    /// The cookie as `name=value`; empty if there is none.
    String cookie() {
        return cookie;
    }

    /// Makes a call that reads.
    public HttpResponse<String> get(String call) {
        return get(call, BodyHandlers.ofString());
    }

    /// Makes a call that reads, with another kind of body.
    public <T> HttpResponse<T> get(String call, HttpResponse.BodyHandler<T> body) {
        return send(call, HttpRequest.newBuilder(), body);
    }

    /// @param headers alternating names and values
    public HttpResponse<String> post(String call, String json, String... headers) {
        var request = HttpRequest.newBuilder().header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json.replace('\'', '"')));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return send(call, request, BodyHandlers.ofString());
    }

    /// Makes a call that must succeed.
    public JsonObject change(String call, String json, String... headers) {
        return json(post(call, json, headers));
    }

    /// Makes a call that needs a confirmation, and must succeed.
    public JsonObject changeConfirmed(String call, String json) {
        return change(call, json, "Confirmation", token(call, json));
    }

    /// The current revision of the cluster.
    public long revision() {
        return json(get("keys/revision")).get("revision").getAsLong();
    }

    /// Returns the one-time token for a change.
    String token(String call, String json) {
        return change("confirmations", "{'call':'" + call + "','request':" + json + "}")
                .get("token").getAsString();
    }

    /// Writes a key and returns the revision.
    long put(String key, String value) {
        JsonObject now = value(key);
        return change("keys/save", "{'key':'%s','value':'%s','modified':%s}".formatted(
                key, value, now.isEmpty() ? 0 : now.get("modified"))).get("revision").getAsLong();
    }

    /// Writes a key with a lease through the JSON gateway of a member, which takes keys of locks.
    void putLeased(URI member, String key, String value, long lease) {
        change(member.resolve("/v3/kv/put").toString(), "{'key':'%s','value':'%s','lease':'%d'}"
                .formatted(base64(key), base64(value), lease));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /// The value of a key; empty if there is none.
    JsonObject value(String key) {
        return json(get("keys/value?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8)));
    }

    /// Creates a user with the password `NAME-password`, and a role of that name that may read
    /// the keys with a prefix.
    void addReader(String name, String prefix) {
        change("access/roles/add", "{'role':'" + name + "'}");
        change("access/roles/grant",
                "{'role':'%s','type':'read','key':'%s','prefix':true}".formatted(name, prefix));
        change("access/users/add", "{'user':'%s','password':'%1$s-password'}".formatted(name));
        change("access/users/grant", "{'user':'%s','role':'%1$s'}".formatted(name));
    }

    /// Creates `root` with the password `root-password`, and turns authentication on.
    void enableUsers() {
        change("access/users/add", "{'user':'root','password':'root-password'}");
        change("access/users/grant", "{'user':'root','role':'root'}");
        change("access/enable", "{}", "Confirmation", token("access/enable", "{}"));
    }

    static JsonObject json(HttpResponse<String> response) {
        assertEquals(200, response.statusCode(), response.body());
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    private <T> HttpResponse<T> send(
            String call, HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        if (!cookie.isEmpty()) {
            request.header("Cookie", cookie);
        }
        HttpResponse<T> response = http.sendAsync(request.timeout(Duration.ofSeconds(60))
                .uri(console.resolve("/api/v1/").resolve(call)).build(), body).join();
        response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";")[0]);
        return response;
    }
}
