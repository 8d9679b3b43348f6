package kv.server.discovery;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import kv.member.config.Discovery;
import kv.net.Url;

/// A registry at a URL, with the discovery protocol of etcd 2 (`--discovery`). Each member is a key
/// of etcd's v2 API below that URL.
final class WebRegistry implements Registry {

    private static final int KEY_NOT_FOUND = 100;
    private static final int KEY_EXISTS = 105;

    private final String url;
    private final DiscoveryHttpClient client;

    WebRegistry(Discovery.Web settings) {
        this.url = settings.url().toString().replaceFirst("/+$", "");
        this.client = new DiscoveryHttpClient(settings.proxy());
    }

    @Override
    public int size() {
        return ask("GET", "/_config/size", "", WebRegistry::sizeIn);
    }

    private static int sizeIn(JsonObject answer) {
        if (code(answer) == KEY_NOT_FOUND) {
            throw new Refused("discovery: size key not found");
        }
        String size = node(answer).get("value").getAsString();
        if (!size.matches("0*[1-9][0-9]{0,8}")) {
            throw new Refused("discovery: size key is bad");
        }
        return Integer.parseInt(size);
    }

    @Override
    public List<Entry> entries() {
        return ask("GET", "/", "", answer -> entriesIn(node(answer)));
    }

    private static List<Entry> entriesIn(JsonObject directory) {
        List<Entry> entries = new ArrayList<>();
        if (directory.has("nodes")) {
            for (JsonElement element : directory.getAsJsonArray("nodes")) {
                JsonObject node = element.getAsJsonObject();
                String key = node.get("key").getAsString();
                if (node.has("value")) {
                    entries.add(new Entry(key.substring(key.lastIndexOf('/') + 1),
                            node.get("value").getAsString(), node.get("createdIndex").getAsLong()));
                }
            }
        }
        return entries;
    }

    @Override
    public void register(String id, String member) {
        String value = "value=" + URLEncoder.encode(member, StandardCharsets.UTF_8);
        ask("PUT", "/" + id + "?prevExist=false", value, answer -> {
            if (code(answer) == KEY_EXISTS) {
                throw new Refused("discovery: found duplicate id");
            }
            return node(answer);
        });
    }

    private <T> T ask(String method, String path, String form, Function<JsonObject, T> read) {
        try {
            byte[] body = client.ask(
                    method, Url.parse(url + path).toUri(), form.getBytes(StandardCharsets.UTF_8));
            return read.apply(JsonParser.parseString(new String(body, StandardCharsets.UTF_8))
                    .getAsJsonObject());
        } catch (CompletionException e) {
            throw new Unavailable(String.valueOf(e.getCause()));
        } catch (Refused | Unavailable known) {
            throw known;
        } catch (RuntimeException e) { // Gson has many kinds
            throw new Refused("discovery: bad discovery endpoint");
        }
    }

    private static int code(JsonObject answer) {
        return answer.has("errorCode") ? answer.get("errorCode").getAsInt() : 0;
    }

    private static JsonObject node(JsonObject answer) {
        if (answer.has("node")) {
            return answer.getAsJsonObject("node");
        }
        if (code(answer) == 0) {
            throw new Refused("discovery: bad discovery endpoint");
        }
        throw new Unavailable(answer.get("message").getAsString());
    }

    @Override
    public void close() {
        client.close();
    }
}
