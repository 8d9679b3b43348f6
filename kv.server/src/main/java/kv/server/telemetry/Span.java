package kv.server.telemetry;

import java.util.LinkedHashMap;
import java.util.Map;
import kv.api.StatusCode;

/// A timed step of a request, from its creation to [#end]. Belongs to the thread that handles the
/// request, but another one may end it.
final class Span {

    /// The part of the server that has created the span. The names are etcd's.
    enum Scope {
        /// The gRPC call.
        CALL("go.opentelemetry.io/contrib/instrumentation/google.golang.org/grpc/otelgrpc"),
        /// The execution of a request.
        EXECUTION("go.etcd.io/etcd");

        private final String text;

        Scope(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    private final Tracer tracer;
    private final Scope scope;
    private final String name;
    private final Ids ids;
    private final long startNs;
    private final Map<String, Object> attributes = new LinkedHashMap<>();
    private long endNs;
    private StatusCode status = StatusCode.OK;
    private String error = "";

    /// The place of a span in its trace.
    ///
    /// @param trace id of the trace, in hexadecimal
    /// @param own id of the span, in hexadecimal
    /// @param parent id of the span that contains it; empty for the first of its trace
    record Ids(String trace, String own, String parent) {
    }

    /// Begins a step of a request.
    Span(Tracer tracer, Scope scope, String name, Ids ids) {
        this.tracer = tracer;
        this.scope = scope;
        this.name = name;
        this.ids = ids;
        this.startNs = tracer.nowNs();
    }

    /// Begins a step that is part of this one.
    Span child(String name, Map<String, Object> attributes) {
        Span child = tracer.begin(Scope.EXECUTION, name, ids.trace(), ids.own());
        child.attributes.putAll(attributes);
        return child;
    }

    /// Adds an attribute: a text, a number or a truth value.
    void set(String key, Object value) {
        attributes.put(key, value);
    }

    /// Sets the error with which the step ends.
    void fail(StatusCode code, String text) {
        status = code;
        error = text;
    }

    /// Ends the step. Further calls do nothing.
    void end() {
        if (endNs == 0) {
            endNs = tracer.nowNs();
            tracer.finished(this);
        }
    }

    Scope scope() {
        return scope;
    }

    String name() {
        return name;
    }

    Ids ids() {
        return ids;
    }

    /// The time at which the step began, in nanoseconds since 1970.
    long startNs() {
        return startNs;
    }

    long endNs() {
        return endNs;
    }

    Map<String, Object> attributes() {
        return attributes;
    }

    StatusCode status() {
        return status;
    }

    String error() {
        return error;
    }
}
