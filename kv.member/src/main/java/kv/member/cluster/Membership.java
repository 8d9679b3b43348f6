package kv.member.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.raft.model.ConfState;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MemberRow;

/// The members and the version of the cluster after an applied entry. Immutable.
public final class Membership {

    /// The membership of a cluster without members.
    public static final Membership EMPTY =
            new Membership(new TreeMap<>(Long::compareUnsigned), Set.of(), "", Set.of());

    private final SortedMap<Long, MemberRow> members;
    private final Set<Long> removed;
    private final String version;
    private final Set<Long> unmarked;
    private final boolean hasLearners;

    private Membership(SortedMap<Long, MemberRow> members, Set<Long> removed, String version,
            Set<Long> unmarked) {
        this.unmarked = unmarked;
        this.members = Collections.unmodifiableSortedMap(members);
        this.removed = Collections.unmodifiableSet(removed);
        this.version = version;
        hasLearners = members.values().stream().anyMatch(MemberRow::learner);
    }

    /// Creates the membership that is stored in the tables.
    ///
    /// @param version the cluster version; empty if there is none yet
    public static Membership of(
            Collection<MemberRow> members, Collection<Long> removed, String version) {
        Membership membership = EMPTY.withVersion(version);
        for (MemberRow member : members) {
            membership = membership.with(member);
        }
        return new Membership(membership.members, Set.copyOf(removed), version, Set.of());
    }

    /// All members, by ascending id.
    public List<MemberRow> members() {
        return List.copyOf(members.values());
    }

    /// The member with this id.
    public Optional<MemberRow> find(long id) {
        return Optional.ofNullable(members.get(id));
    }

    /// Whether the member `id` is a learner. Called for each request, so it is fast if there are no
    /// learners.
    public boolean isLearner(long id) {
        return hasLearners && find(id).filter(MemberRow::learner).isPresent();
    }

    /// Whether the member `id` is listed, and has a vote.
    public boolean isVoter(long id) {
        return find(id).filter(member -> !member.learner()).isPresent();
    }

    /// Whether a member with this id was removed. Such an id is never used again.
    public boolean wasRemoved(long id) {
        return removed.contains(id);
    }

    /// Ids of the members that were removed, ascending.
    public List<Long> removed() {
        return removed.stream().sorted(Long::compareUnsigned).toList();
    }

    /// The cluster version, such as `3.7.0`; empty if there is none yet.
    public String version() {
        return version;
    }

    /// Ids of the members that vote, ascending.
    public List<Long> voters() {
        return ids(false);
    }

    /// Ids of the learners, ascending.
    public List<Long> learners() {
        return ids(true);
    }

    /// The voters and learners of this list, in the form of Raft's configuration.
    public ConfState configuration() {
        return ConfStates.of(new ConfStateRow(voters(), List.of(), learners(), List.of(), false));
    }

    /// Returns this list with exactly the members of Raft's configuration, in their roles there.
    /// The configuration alone says who votes: the lists of etcd up to 3.5 may have members of a
    /// former cluster, voters that are marked as learners, and the reverse.
    ///
    /// @throws UnlistedMember if this list lacks a member of the configuration
    public Membership reconciled(ConfState configuration) {
        List<MemberRow> kept = new ArrayList<>();
        for (long id : configuration.voters().union(configuration.learners()).toArray()) {
            kept.add(find(id).orElseThrow(() -> new UnlistedMember(id))
                    .withLearner(configuration.learners().contains(id)));
        }
        return of(kept, removed.stream().filter(id -> !configuration.contains(id)).toList(),
                version).withUnmarked(unmarked).withUnmarked(voters());
    }

    /// Ids of the learners that etcd lists as voters, ascending. It refuses to promote them.
    public List<Long> unmarked() {
        return learners().stream().filter(unmarked::contains).toList();
    }

    /// Returns this membership in which those of these members that are learners are unmarked too.
    public Membership withUnmarked(Collection<Long> ids) {
        Set<Long> all = new HashSet<>(unmarked());
        ids.stream().filter(this::isLearner).forEach(all::add);
        return new Membership(members, removed, version, all);
    }

    /// Checks that a member can be added.
    ///
    /// @throws KvException if another member has the same id or one of its peer URLs
    public void requireNew(MemberRow member) {
        if (members.containsKey(member.id())) {
            throw new KvException(ErrorCode.MEMBER_EXISTS);
        }
        requireFreeUrls(member);
    }

    /// Checks that no other member has one of this member's peer URLs.
    ///
    /// @throws KvException if another member has one
    public void requireFreeUrls(MemberRow member) {
        boolean taken = members.values().stream()
                .filter(other -> other.id() != member.id())
                .anyMatch(other -> other.peerUrls().stream().anyMatch(member.peerUrls()::contains));
        if (taken) {
            throw new KvException(ErrorCode.PEER_URL_EXISTS);
        }
    }

    /// Returns this membership with a member added or replaced.
    public Membership with(MemberRow member) {
        SortedMap<Long, MemberRow> more = new TreeMap<>(members);
        more.put(member.id(), member);
        return new Membership(more, removed, version, unmarked);
    }

    /// Returns this membership without a member, whose id can no longer be used.
    public Membership without(long id) {
        SortedMap<Long, MemberRow> fewer = new TreeMap<>(members);
        fewer.remove(id);
        Set<Long> barred = new HashSet<>(removed);
        barred.add(id);
        return new Membership(fewer, barred, version, unmarked);
    }

    /// Returns this membership with another cluster version.
    public Membership withVersion(String newVersion) {
        return new Membership(members, removed, newVersion, unmarked);
    }

    private List<Long> ids(boolean learners) {
        return members.values().stream()
                .filter(member -> member.learner() == learners)
                .map(MemberRow::id)
                .toList();
    }
}
