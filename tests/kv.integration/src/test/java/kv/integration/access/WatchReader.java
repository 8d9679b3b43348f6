package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// Reads the responses of an open watch as text. Used by one thread.
final class WatchReader implements AutoCloseable {

    /// The marker text for the end of the response stream.
    static final String END = "<end>";

    private final Callable<String> responses;
    private final Sender requests;
    private final Runnable close;
    private String unreadText = "";

    @FunctionalInterface
    interface Sender {
        void send(String json) throws Exception;
    }

    /// @param responses blocks until the watch sends more text, and returns that text
    WatchReader(Callable<String> responses, Sender requests, Runnable close) {
        this.responses = responses;
        this.requests = requests;
        this.close = close;
    }

    /// Reads a watch from the lines of an HTTP response. Such a watch takes no further requests.
    static WatchReader of(Stream<String> body) {
        Iterator<String> lines = body.iterator();
        return new WatchReader(() -> lines.hasNext() ? lines.next() : END, _ -> {
            throw new UnsupportedOperationException("the request is complete");
        }, body::close);
    }

    void send(String json) throws Exception {
        requests.send(json);
    }

    /// Reads until `text` arrives, and returns the unread text before it.
    String readUntil(String text) throws Exception {
        while (!unreadText.contains(text)) {
            assertFalse(unreadText.contains(END), () -> "no " + text + " in " + unreadText);
            unreadText += responses.call();
        }
        String before = unreadText.substring(0, unreadText.indexOf(text));
        unreadText = unreadText.substring(before.length() + text.length());
        return before;
    }

    @Override
    public void close() {
        close.run();
    }
}
