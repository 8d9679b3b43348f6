package kv.member.call.local;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.ReportJson;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.member.log.InternalErrorText;
import kv.member.log.Log;

/// Serves `GET` and `POST /kvd/NAME`. The response is a JSON object. A refusal is a text, with its
/// gRPC code in the header `Kvd-Status`. Any thread.
public final class LocalCallHandler implements HttpHandler {
    private static final Log LOG = Log.of(LocalCallHandler.class);
    private static final String PATH = "/kvd";
    private static final String JSON = "application/json";
    private static final int MAX_REQUEST_BYTES = 64 << 10;
    private static final int MAX_RUNNING_CALLS = 32;

    private final String memberId;
    private final CallerChecks access;
    private final ChangeListener changeListener;
    private final Executor threads;
    private final Map<String, LocalCall> calls = new ConcurrentHashMap<>();
    /// Bounds the running calls. Root-only calls have separate permits, so that other users cannot
    /// lock root out.
    private final Map<LocalCall.Rights, Semaphore> permitsByRights = Map.of(
            LocalCall.Rights.ROOT, new Semaphore(MAX_RUNNING_CALLS),
            LocalCall.Rights.USER, new Semaphore(MAX_RUNNING_CALLS));

    /// Identifies callers, and checks their rights and limits. The methods refuse with a
    /// [KvException].
    public interface CallerChecks {
        /// Finds out who has sent a request. Called on its event loop.
        CompletableFuture<Identity> identify(HttpExchange exchange);

        /// Checks the rights of a caller.
        void require(LocalCall.Rights rights, Identity caller);

        /// Applies the rate limits to a caller without the role root. Root is exempt, so that it
        /// can always lift them.
        void admit(HttpExchange exchange, Identity user);

        /// Counts a response against the limits of a caller without the role root.
        void onResponse(HttpExchange exchange, Identity user, int bytes);
    }

    /// Is notified of every call that changes something, or has tried to.
    @FunctionalInterface
    public interface ChangeListener {
        /// @param refusal null if the change was made
        void onChange(HttpExchange exchange, String user, String request, KvException refusal);
    }

    /// @param threads runs the handlers
    public LocalCallHandler(long memberId, CallerChecks access, ChangeListener changeListener,
            Executor threads) {
        this.memberId = Long.toHexString(memberId);
        this.access = access;
        this.changeListener = changeListener;
        this.threads = threads;
    }

    /// Registers a call, which is served from now on.
    public void add(LocalCall call) {
        if (calls.putIfAbsent(PATH + "/" + call.name(), call) != null) {
            throw new IllegalArgumentException("two calls have the name " + call.name());
        }
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH);
    }

    @Override
    public boolean needsLogin(String path) {
        return true;
    }

    @Override
    public void handle(HttpExchange exchange) {
        try {
            LocalCall call = find(exchange);
            CallContext sender = exchange.caller();
            identify(exchange).whenComplete((caller, failure) -> {
                if (failure == null && sender.cancelled()) {
                    end(exchange, call, caller, null, new KvException(ErrorCode.CANCELED));
                } else if (failure == null) {
                    start(exchange, call, caller);
                } else {
                    end(exchange, call, Identity.NONE, null, refusal(failure, false));
                }
            });
        } catch (KvException refusal) {
            refuse(exchange, refusal);
        }
    }

    private CompletableFuture<Identity> identify(HttpExchange exchange) {
        try {
            return access.identify(exchange);
        } catch (KvException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    private LocalCall find(HttpExchange exchange) {
        LocalCall call = calls.get(exchange.path());
        if (call == null) {
            throw new KvException(StatusCode.UNIMPLEMENTED, "kvd: there is no such call");
        }
        // A member may advertise a URL, such as one with `localhost`, that leads to another.
        if (!exchange.query().getOrDefault("member", List.of(memberId)).contains(memberId)) {
            throw new KvException(
                    StatusCode.UNAVAILABLE, "kvd: its URL leads to the member " + memberId);
        }
        // Against CSRF: a form on another site cannot post JSON with a browser's certificate.
        boolean posted = exchange.method().equals("POST")
                && exchange.header("content-type").orElse("").startsWith(JSON);
        if (!posted && (call.mutating() || !exchange.method().equals("GET"))) {
            throw invalid("use POST with Content-Type: " + JSON);
        }
        if (exchange.body().length > MAX_REQUEST_BYTES) {
            throw new KvException(ErrorCode.REQUEST_TOO_LARGE);
        }
        return call;
    }

    private void start(HttpExchange exchange, LocalCall call, Identity caller) {
        Semaphore permits = permitsByRights.get(call.rights());
        boolean root = isRoot(caller);
        try {
            access.require(call.rights(), caller);
            if (!root) {
                access.admit(exchange, caller);
            }
            if (!permits.tryAcquire()) {
                throw new KvException(ErrorCode.TOO_MANY_REQUESTS);
            }
        } catch (KvException refusal) {
            end(exchange, call, caller, null, refusal);
            return;
        }
        CompletableFuture.supplyAsync(
                () -> call.handler().answer(request(exchange), caller.user()), threads)
                .thenApply(ReportJson::tree)
                .thenApply(answer -> root ? body(answer) : forUser(exchange, caller, answer))
                .whenComplete((body, failure) -> {
                    permits.release();
                    end(exchange, call, caller, body,
                            failure == null ? null : refusal(failure, root));
                });
    }

    private boolean isRoot(Identity caller) {
        try {
            access.require(LocalCall.Rights.ROOT, caller);
            return true;
        } catch (KvException notRoot) {
            return false;
        }
    }

    private byte[] forUser(HttpExchange exchange, Identity user, JsonObject shown) {
        if (shown.has("error") && !shown.get("error").getAsString().isEmpty()) {
            shown.addProperty("error", InternalErrorText.HIDDEN_TEXT);
        }
        byte[] body = body(shown);
        access.onResponse(exchange, user, body.length);
        return body;
    }

    private static byte[] body(JsonObject answer) {
        return (answer + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static JsonObject request(HttpExchange exchange) {
        if (exchange.body().length > 0) {
            JsonElement body =
                    JsonParser.parseString(new String(exchange.body(), StandardCharsets.UTF_8));
            return body.getAsJsonObject();
        }
        var request = new JsonObject();
        exchange.query().forEach((name, values) -> request.addProperty(name, values.getFirst()));
        return request;
    }

    /// The request text for the audit, as the handler has parsed it. A refused body stays as it
    /// came, because it may not be JSON.
    private static String requestTextForAudit(HttpExchange exchange, KvException refusal) {
        boolean parsed = exchange.body().length > 0 ? refusal == null : !exchange.query().isEmpty();
        return parsed ? request(exchange).toString()
                : new String(exchange.body(), StandardCharsets.UTF_8);
    }

    private void end(HttpExchange exchange, LocalCall call, Identity caller, byte[] body,
            KvException refusal) {
        if (call.mutating()) {
            changeListener.onChange(exchange, caller.user(), requestTextForAudit(exchange, refusal),
                    refusal);
        }
        if (refusal == null) {
            exchange.respond(200, Map.of("Content-Type", JSON, "Cache-Control", "no-store"), body);
        } else {
            refuse(exchange, refusal);
        }
    }

    /// Converts a handler's failure to a refusal. The runtime exceptions with which Gson reports a
    /// missing or mistyped field mean an invalid request.
    ///
    /// @param root whether the caller may read the text of any other exception
    private static KvException refusal(Throwable failure, boolean root) {
        return switch (failure instanceof CompletionException ? failure.getCause() : failure) {
            case KvException refusal -> refusal;
            case RuntimeException e when e instanceof JsonParseException
                    || e instanceof IllegalStateException || e instanceof NumberFormatException
                    || e instanceof UnsupportedOperationException
                    || e instanceof ClassCastException || e instanceof NullPointerException -> {
                LOG.debug("a request to kvd's own calls is invalid", "error", failure);
                yield invalid("the request is not a JSON object with the fields of this call");
            }
            case Throwable fault -> {
                LOG.failure("a call has failed", fault);
                KvException refusal = InternalErrorText.refusal(StatusCode.INTERNAL, fault);
                yield root ? refusal : InternalErrorText.forNonRootUsers(refusal);
            }
        };
    }

    private static KvException invalid(String reason) {
        return new KvException(StatusCode.INVALID_ARGUMENT, "kvd: " + reason);
    }

    private static void refuse(HttpExchange exchange, KvException refusal) {
        int status = switch (refusal.status()) {
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case UNIMPLEMENTED, NOT_FOUND -> 404;
            case RESOURCE_EXHAUSTED -> 429;
            case UNAVAILABLE -> 503;
            default -> 500;
        };
        exchange.respond(status, Map.of("Content-Type", "text/plain; charset=utf-8",
                "Kvd-Status", String.valueOf(refusal.status().number())),
                (refusal.getMessage() + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
