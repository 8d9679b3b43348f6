package kv.integration.sick;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;

/// A fault that degrades members without killing them, such as a slow disk. An instance serves one
/// cluster, and one thread calls its methods in the order in which they are declared.
interface GrayFailure extends AutoCloseable {

    /// How long a fault lasts: long enough for a lease to expire twice, and for a write to time
    /// out.
    Duration DURATION = Duration.ofSeconds(20);

    /// Changes how the members will be started.
    default void prepare(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
    }

    /// Finishes the setup after the cluster has started, before anything is measured.
    default void onClusterStart(ProcessCluster cluster) throws IOException {
    }

    /// Injects the fault, lets it last and ends it. Fails unless the fault took effect.
    void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException;

    /// Makes further checks after the cluster has recovered.
    default void onRecovery(ProcessCluster cluster) throws IOException {
    }

    @Override
    default void close() throws IOException {
    }
}
