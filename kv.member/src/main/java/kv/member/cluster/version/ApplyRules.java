package kv.member.cluster.version;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseCheckpointRequest;
import kv.raft.model.InvariantError;
import kv.store.auth.AccessCheck;
import kv.transport.peer.PeerVersion;

/// The deviations that kvd members follow when they apply entries, so that they decide as the etcd
/// members do. They depend on the log alone: on the last entry that has set them or, if there is
/// none or it has set [#BY_VERSION], on the cluster version.
///
/// @param deviations the deviations from the rules of etcd 3.7.1
public record ApplyRules(Set<ApplyDeviation> deviations) {

    /// The rules of etcd 3.7.1, and of kvd at level 0.
    public static final ApplyRules CURRENT = new ApplyRules(Set.of());

    /// The rules of etcd 3.4.23, the release in Debian.
    public static final ApplyRules ETCD_34 = of(EtcdRelease.of("3.4.23"));

    /// A marker for "the rules of the cluster version": in an entry or a row, the rules of 3.4 have
    /// that meaning. So they end with version 3.4 at all members, whether or not a member has
    /// applied an entry that sets them.
    public static final ApplyRules BY_VERSION = ETCD_34;

    /// The lowest level of kvd that follows deviations.
    static final int MIN_KVD_LEVEL = 1;

    /// The number of the field of `InternalRaftRequest` that sets the rules, far above etcd's field
    /// numbers.
    private static final int RULES_FIELD_NUMBER = 1_000_000;

    /// Copies the set, so that the record is immutable.
    public ApplyRules {
        deviations = Set.copyOf(deviations);
    }

    /// The rules of a release of etcd.
    public static ApplyRules of(EtcdRelease release) {
        return new ApplyRules(Stream.of(ApplyDeviation.values())
                .filter(deviation -> deviation.isPresentIn(release)).collect(Collectors.toSet()));
    }

    /// The rules that hold at a cluster version, as long as no entry has set other rules.
    ///
    /// @param clusterVersion empty if there is none
    public static ApplyRules forClusterVersion(String clusterVersion) {
        return PeerVersion.parse(clusterVersion).filter(EntryFields.ETCD_34::equals).isPresent()
                ? ETCD_34 : CURRENT;
    }

    /// Decodes the result of [#encode()].
    ///
    /// @throws InvariantError if the text names a deviation that only a newer release of kvd knows
    public static ApplyRules decode(String text) {
        try {
            return new ApplyRules(Stream.of(text.split(",")).filter(name -> !name.isEmpty())
                    .map(ApplyDeviation::valueOf).collect(Collectors.toSet()));
        } catch (IllegalArgumentException unknown) {
            throw new InvariantError("the cluster applies entries by rules that this release does"
                    + " not know: " + text + ". Next: start the release of kvd that the other"
                    + " members run.");
        }
    }

    /// The rules that a command sets; empty unless [#command()] has created the command.
    public static Optional<ApplyRules> setBy(InternalRaftRequest command) {
        return command.getUnknownFields().getField(RULES_FIELD_NUMBER).getLengthDelimitedList()
                .stream().findFirst().map(text -> decode(text.toStringUtf8()));
    }

    /// Creates the command that sets these rules. For etcd and for kvd at level 0, it is a
    /// checkpoint of no lease with an unknown field, which has no effect.
    public InternalRaftRequest.Builder command() {
        return InternalRaftRequest.newBuilder()
                .setLeaseCheckpoint(LeaseCheckpointRequest.getDefaultInstance())
                .setUnknownFields(UnknownFieldSet.newBuilder().addField(RULES_FIELD_NUMBER,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8(encode())).build())
                        .build());
    }

    /// The names of the deviations, separated by commas.
    public String encode() {
        return deviations.stream().sorted().map(ApplyDeviation::name)
                .collect(Collectors.joining(","));
    }

    /// The value of the row with these rules in the table `cluster`.
    public byte[] row() {
        return encode().getBytes(StandardCharsets.US_ASCII);
    }

    /// Whether members follow this deviation.
    public boolean has(ApplyDeviation deviation) {
        return deviations.contains(deviation);
    }

    /// Returns a check of permissions that follows these rules.
    public AccessCheck adapt(AccessCheck access) {
        return deviations.isEmpty() ? access : access.with(new AccessCheck.Scope(
                !has(ApplyDeviation.NESTED_TXN_UNCHECKED), !has(ApplyDeviation.TXN_PUT_KEY_ONLY),
                has(ApplyDeviation.ROOT_LEASE_CHECKED)));
    }
}
