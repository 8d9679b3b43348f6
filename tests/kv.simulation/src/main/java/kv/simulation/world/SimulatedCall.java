package kv.simulation.world;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;

/// The context of a simulated client's call. It has no deadline and is never cancelled.
///
/// @param loop the executor that runs the callbacks for the response
/// @param user the name in the client's certificate
public record SimulatedCall(Executor loop, String user) implements CallContext {

    /// Creates a call of root.
    public SimulatedCall(Executor loop) {
        this(loop, "root");
    }

    @Override
    public Optional<String> commonName() {
        return Optional.of(user);
    }

    @Override
    public long deadlineNs() {
        return Long.MAX_VALUE;
    }

    @Override
    public Optional<String> metadata(String name) {
        return Optional.empty();
    }

    @Override
    public String peer() {
        return "simulated";
    }

    @Override
    public boolean cancelled() {
        return false;
    }

    @Override
    public void onCancel(Runnable action) {
        // ignored: the call is never cancelled
    }
}
