package kv.server.http;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.member.log.Log;
import kv.member.log.Logging;
import kv.transport.http.PlainText;

/// `PUT /config/local/log` with `{"Level":"DEBUG"}`: changes the log level until the next start,
/// with the request of etcd 3.4.
public final class LogLevelHandler implements HttpHandler {

    private static final Log LOG = Log.of(LogLevelHandler.class);
    private static final String PATH = "/config/local/log";
    private static final Map<String, Level> LEVELS = Map.of("CRITICAL", Level.ERROR, "ERROR",
            Level.ERROR, "WARNING", Level.WARNING, "WARN", Level.WARNING, "NOTICE", Level.INFO,
            "INFO", Level.INFO, "DEBUG", Level.DEBUG, "TRACE", Level.DEBUG);

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.path().equals(PATH)) {
            PlainText.notFound(exchange);
        } else if (!exchange.method().equals("PUT")) {
            PlainText.methodNotAllowed(exchange, "PUT");
        } else {
            change(exchange);
        }
    }

    private static void change(HttpExchange exchange) {
        String name;
        try {
            JsonObject body = JsonParser.parseString(
                    new String(exchange.body(), StandardCharsets.UTF_8)).getAsJsonObject();
            name = body.has("Level") ? body.get("Level").getAsString() : "";
        } catch (RuntimeException e) { // Gson has many kinds
            refuse(exchange, "Invalid json body");
            return;
        }
        Level level = LEVELS.get(name);
        if (level == null) {
            refuse(exchange, "Invalid log level " + name.replaceAll("[^\\w-]", "?"));
            return;
        }
        Logging.level(level);
        LOG.warn("the log level has been changed", "level", name, "remote", exchange.peer());
        exchange.respond(204, Map.of(), new byte[0]);
    }

    private static void refuse(HttpExchange exchange, String message) {
        exchange.respond(400, Map.of("Content-Type", "application/json"),
                ("{\"message\":\"" + message + "\"}").getBytes(StandardCharsets.UTF_8));
    }
}
