package kv.integration.sick;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kv.harness.Cluster;
import kv.harness.Member;

/// A way to make members sick. An object serves one cluster, and one thread calls its methods in
/// the order in which they are declared.
interface Sickness extends AutoCloseable {

    /// Long enough for a lease to expire twice, and for a write to time out.
    Duration LENGTH = Duration.ofSeconds(20);

    /// Changes how the members will be started.
    default void prepare(Cluster cluster, List<Member> sick) throws IOException {
    }

    /// Completes the running cluster, before anything is counted.
    default void started(Cluster cluster) throws IOException {
    }

    /// Begins the sickness, lets it last and ends it. Fails unless it took effect.
    void afflict(Cluster cluster, List<Member> sick) throws IOException;

    /// Checks more, after the cluster has got well.
    default void recovered(Cluster cluster) throws IOException {
    }

    @Override
    default void close() throws IOException {
    }
}
