package kv.member;

import java.util.Map;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.CallTrace;
import kv.member.cluster.peer.Network;
import kv.member.loop.Clock;
import kv.raft.model.RandomSource;
import kv.store.file.FileAccess;
import kv.store.memory.MemberMemory;

/// Everything outside of a member that it uses: disk, clock, random numbers, metrics and network. A
/// simulation passes simulated ones.
///
/// @param files the only access to the disk
/// @param clock the only source of time
/// @param random the only source of randomness
/// @param metrics registry for all metrics
/// @param network the only access to other members
/// @param interceptor observes the consensus
/// @param limits internal size limits
/// @param memory the plan of the member's memory, and its use
/// @param authenticators the authentication plugins by name, in the order in which they are asked
/// @param traces decides which calls are traced
public record MemberEnvironment(
        FileAccess files, Clock clock, RandomSource random, MetricRegistry metrics,
        Network network, ConsensusInterceptor interceptor, InternalLimits limits,
        MemberMemory memory, Map<String, Authenticator> authenticators, CallTrace.Starter traces) {

    /// An environment with the default limits, and without interceptor, plugins and traces.
    public MemberEnvironment(FileAccess files, Clock clock, RandomSource random,
            MetricRegistry metrics, Network network, MemberMemory memory) {
        this(files, clock, random, metrics, network, ConsensusInterceptor.NONE,
                InternalLimits.of(memory.plan()), memory, Map.of(), CallTrace.Starter.NONE);
    }

    /// Returns this environment with authentication plugins and traces.
    public MemberEnvironment with(Map<String, Authenticator> plugins, CallTrace.Starter starter) {
        return new MemberEnvironment(files, clock, random, metrics, network, interceptor, limits,
                memory, plugins, starter);
    }
}
