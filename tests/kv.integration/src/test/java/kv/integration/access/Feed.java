package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// Reads the responses of an open watch as text. Used by one thread.
final class Feed implements AutoCloseable {

    /// The marker text for the end of the response stream.
    static final String END = "<end>";

    private final Callable<String> responses;
    private final Sender requests;
    private final Runnable close;
    private String unread = "";

    @FunctionalInterface
    interface Sender {
        void send(String json) throws Exception;
    }

    /// @param responses blocks until the watch sends more text, and returns that text
    Feed(Callable<String> responses, Sender requests, Runnable close) {
        this.responses = responses;
        this.requests = requests;
        this.close = close;
    }

    /// Reads a watch from the lines of an HTTP response. Such a watch takes no further requests.
    static Feed of(Stream<String> body) {
        Iterator<String> lines = body.iterator();
        return new Feed(() -> lines.hasNext() ? lines.next() : END, _ -> {
            throw new UnsupportedOperationException("the request is complete");
        }, body::close);
    }

    void send(String json) throws Exception {
        requests.send(json);
    }

    /// Reads until `text` arrives, and returns the unread text before it.
    String until(String text) throws Exception {
        while (!unread.contains(text)) {
            assertFalse(unread.contains(END), () -> "no " + text + " in " + unread);
            unread += responses.call();
        }
        String before = unread.substring(0, unread.indexOf(text));
        unread = unread.substring(before.length() + text.length());
        return before;
    }

    @Override
    public void close() {
        close.run();
    }
}
