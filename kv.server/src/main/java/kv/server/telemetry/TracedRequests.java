package kv.server.telemetry;

import kv.api.service.RequestSink;

/// The requests of a traced stream. Each has a span that ends with the next response.
///
/// @param <Q> the request message
/// @param call the span of the stream
record TracedRequests<Q>(RequestSink<Q> requests, Span call, SpanEnds ends)
        implements RequestSink<Q> {

    @Override
    public void next(Q request) {
        ends.next(Execution.of(request, true)
                .map(what -> call.child(what.name(), what.attributes())));
        requests.next(request);
    }

    @Override
    public boolean takesMore() {
        return requests.takesMore();
    }

    @Override
    public void halfClosed() {
        requests.halfClosed();
    }

    @Override
    public boolean outlivesRequests() {
        return requests.outlivesRequests();
    }
}
