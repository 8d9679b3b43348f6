package kv.plugin.api.v2.http;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.command.Command;
import kv.plugin.api.v2.command.Condition;
import kv.plugin.api.v2.command.Content;
import kv.plugin.api.v2.command.CreateNode;
import kv.plugin.api.v2.command.DeleteNode;
import kv.plugin.api.v2.command.DeleteSame;
import kv.plugin.api.v2.command.GetNode;
import kv.plugin.api.v2.command.SetNode;
import kv.plugin.api.v2.command.SwapValue;
import kv.plugin.api.v2.command.UpdateNode;
import kv.plugin.api.v2.json.GoJson;
import kv.plugin.api.v2.store.Interest;
import kv.plugin.api.v2.tree.Event.Action;
import kv.plugin.api.v2.tree.Keys;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;
import kv.plugin.api.v2.tree.Value;

/// A parsed request for `/v2/keys`: either a command or a wait for changes.
sealed interface KeyRequest {

    /// A request to execute a command.
    ///
    /// @param action the kind of command, for the statistics
    /// @param local whether to read the state of this member, which may be outdated
    /// @param quiet whether the response to a successful write omits the nodes
    record Run(Command command, Action action, boolean local, boolean quiet)
            implements KeyRequest {
    }

    /// A request to wait for changes.
    ///
    /// @param since the first index whose events are sent; 0 for the next one
    /// @param stream whether to continue after the first event
    record Wait(Interest interest, long since, boolean stream) implements KeyRequest {
    }

    /// The key of a request, as its command has it.
    static String key(HttpExchange exchange, String prefix) {
        return Keys.clean(exchange.path().substring(prefix.length()));
    }

    /// Parses a request. The checks are in the same order as in etcd.
    ///
    /// @param prefix the part of the path before the key
    /// @param nowNs the current time, to which a `ttl` is added, in nanoseconds since 1970
    /// @throws V2Failure if a parameter is invalid
    static KeyRequest read(HttpExchange exchange, String prefix, long nowNs) {
        Form form = Form.of(exchange);
        String key = key(exchange, prefix);
        long previousIndex = form.number("prevIndex", V2Error.INDEX_NOT_A_NUMBER);
        long since = form.number("waitIndex", V2Error.INDEX_NOT_A_NUMBER);
        boolean recursive = form.flag("recursive");
        form.flag("sorted"); // directories are always sorted
        boolean wait = form.flag("wait");
        boolean dir = form.flag("dir");
        boolean quorum = form.flag("quorum");
        boolean stream = form.flag("stream");
        if (wait && !exchange.method().equals("GET")) {
            throw new V2Failure(
                    V2Error.INVALID_FIELD, "\"wait\" can only be used with GET requests");
        }
        if (form.has("prevValue") && form.text("prevValue").isEmpty()) {
            throw new V2Failure(
                    V2Error.PREVIOUS_VALUE_REQUIRED, "\"prevValue\" cannot be empty");
        }
        boolean quiet = form.flag("noValueOnSuccess");
        var condition = new Condition(form.text("prevValue"), previousIndex);
        long expiresNs = expiresNs(form, nowNs);
        Optional<Boolean> exists = form.optionalFlag("prevExist", "prevExist");
        List.of(key, form.text("value"), condition.value()).forEach(GoJson::refuseIfTooLongAsJson);
        var content = new Content(Value.of(form.text("value")), dir, expiresNs, refresh(form));
        if (wait) {
            return new Wait(new Interest(key, recursive), since, stream);
        }
        return switch (exchange.method()) {
            case "PUT" -> put(key, content, condition, exists, quiet);
            case "POST" -> new Run(new CreateNode(key, content, true), Action.CREATE, false, quiet);
            case "DELETE" -> condition.present()
                    ? new Run(new DeleteSame(key, condition), Action.COMPARE_AND_DELETE, false,
                            false)
                    : new Run(new DeleteNode(key, dir, recursive), Action.DELETE, false, false);
            default -> new Run(new GetNode(key, recursive), Action.GET, !quorum, false);
        };
    }

    private static Run put(String key, Content content, Condition condition,
            Optional<Boolean> exists, boolean quiet) {
        if (exists.isPresent() && !exists.get()) {
            return new Run(new CreateNode(key, content, false), Action.CREATE, false, quiet);
        }
        if (condition.present()) {
            return new Run(new SwapValue(key, condition, content), Action.COMPARE_AND_SWAP, false,
                    quiet);
        }
        return exists.isPresent()
                ? new Run(new UpdateNode(key, content), Action.UPDATE, false, quiet)
                : new Run(new SetNode(key, content), Action.SET, false, quiet);
    }

    /// Computes the time at which the node expires; 0 for never, and also if the time is too far in
    /// the future to be stored.
    private static long expiresNs(Form form, long nowNs) {
        if (form.text("ttl").isEmpty()) {
            return 0;
        }
        long seconds = form.number("ttl", V2Error.TTL_NOT_A_NUMBER);
        boolean far = seconds < 0 || seconds > TimeUnit.NANOSECONDS.toSeconds(
                Long.MAX_VALUE - nowNs);
        return far ? 0 : nowNs + TimeUnit.SECONDS.toNanos(seconds);
    }

    private static boolean refresh(Form form) {
        boolean refresh = form.optionalFlag("refresh", "refresh").orElse(false);
        if (refresh && !form.text("value").isEmpty()) {
            throw new V2Failure(
                    V2Error.VALUE_ON_REFRESH, "A value was provided on a refresh");
        }
        if (refresh && form.text("ttl").isEmpty()) {
            throw new V2Failure(V2Error.TTL_REQUIRED_ON_REFRESH, "No TTL value set");
        }
        return refresh;
    }
}
