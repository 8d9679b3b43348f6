package kv.plugin.protocol.gateway;

import java.util.Map;
import java.util.Optional;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.OpenBody;
import kv.tck.http.TestExchange;

/// A POST request whose client reads the first line of the response, and each further line only
/// when the test calls [#catchUp]. Everything runs on the test's thread.
final class SlowClient extends TestExchange implements HttpExchange.HttpBody {

    private Runnable whenReady = () -> { };
    private Runnable whenClosed = () -> { };
    /// Null if the body is complete.
    OpenBody open;
    boolean mayIdle;
    /// The announced length of a streamed response; -1 if there is none.
    long lengthBytes = -1;
    volatile boolean brokenOff;
    private boolean stalled;
    private int status;
    private int received;

    SlowClient(String path, String request) {
        super("POST", path, request);
    }

    /// Reads the last line of the response that was sent.
    void catchUp() {
        stalled = false;
        whenReady.run();
    }

    /// The status of a response without a stream; 0 before.
    @Override
    public int status() {
        return status;
    }

    /// Length of the received part of the response.
    int received() {
        return received;
    }

    /// Closes the connection.
    void leave() {
        whenClosed.run();
    }

    @Override
    public Optional<OpenBody> openBody() {
        return Optional.ofNullable(open);
    }

    @Override
    public void mayIdle() {
        mayIdle = true;
    }

    @Override
    public void respond(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        write(body);
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers) {
        return this;
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers, long lengthBytes) {
        this.lengthBytes = lengthBytes;
        return this;
    }

    @Override
    public void breakOff() {
        brokenOff = true;
    }

    @Override
    public void onClose(Runnable action) {
        whenClosed = action;
    }

    @Override
    public boolean ready() {
        return !stalled;
    }

    @Override
    public void onReady(Runnable action) {
        whenReady = action;
    }

    @Override
    public void write(byte[] piece) {
        stalled = true;
        received += piece.length;
    }

    @Override
    public void end() {
        // nothing to do: the test looks at the lines
    }
}
