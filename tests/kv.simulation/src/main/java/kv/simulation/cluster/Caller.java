package kv.simulation.cluster;

import com.google.protobuf.MessageLite;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.simulation.checker.Rights;
import kv.simulation.world.SimulatedCall;

/// Delivers a client's calls to a machine and the responses back, with a random latency each way.
/// Calls and responses are lost if the machine crashes.
final class Caller {

    private static final long SLOWEST_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Cluster cluster;
    private final SplittableRandom random;
    private final String user;

    Caller(Cluster cluster) {
        this(cluster, Rights.ROOT);
    }

    Caller(Cluster cluster, String user) {
        this.user = user;
        this.cluster = cluster;
        this.random = cluster.world().random().split();
    }

    private long travelNs() {
        return 10_000 + random.nextLong(SLOWEST_NS);
    }

    /// Calls the member on a machine.
    ///
    /// @param call sends the request; a `KvException` that it throws counts as an error response
    /// @param outcome receives the result once, or never if the machine crashes
    <M extends MessageLite> void call(Machine machine, Asking<M> call, Outcome<M> outcome) {
        long life = machine.life();
        cluster.world().timeline().after(travelNs(), () -> {
            if (!machine.up() || machine.life() != life) {
                return;
            }
            Answer<M> answer = new Answer<>(outcome);
            try {
                call.ask(cluster.services(machine),
                        new SimulatedCall(machine.running().loop(), user), answer);
            } catch (KvException refusal) {
                answer.fail(refusal);
            }
        });
    }

    /// Sends a request to a service.
    @FunctionalInterface
    interface Asking<M extends MessageLite> {

        void ask(Services services, CallContext call, Reply<M> reply);
    }

    /// Callbacks for the response.
    ///
    /// @param answered receives a successful response
    /// @param refused receives an error, after which a write may or may not have taken effect
    record Outcome<M extends MessageLite>(Consumer<M> answered, Consumer<KvException> refused) {

        static <M extends MessageLite> Outcome<M> of(
                Consumer<M> answered, Runnable either) {
            return new Outcome<>(answer -> {
                answered.accept(answer);
                either.run();
            }, refusal -> either.run());
        }
    }

    private final class Answer<M extends MessageLite> implements Reply<M> {

        private final Outcome<M> outcome;
        private int answers;

        Answer(Outcome<M> outcome) {
            this.outcome = outcome;
        }

        @Override
        public void complete(M message) {
            back(outcome.answered(), message);
        }

        @Override
        public void fail(KvException refusal) {
            back(outcome.refused(), refusal);
        }

        private <T> void back(Consumer<T> taker, T what) {
            cluster.world().invariants().require(++answers == 1, "one answer",
                    () -> "answered again: " + what);
            cluster.world().timeline().after(travelNs(), () -> taker.accept(what));
        }
    }
}
