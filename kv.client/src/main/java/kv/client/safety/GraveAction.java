package kv.client.safety;

import kv.client.cluster.ClusterView;

/// The actions that the interactive shell and the console ask about first, with their questions.
/// They lose data, stop a cluster, shut clients out, or let everybody in.
///
/// Each `%s` of a question stands for a detail. The comments name the details in their order.
public enum GraveAction {

    /// The keys, in words.
    DELETE_KEYS("Delete %s?"),
    /// The number of keys with its unit, and the revision.
    REVERT_KEYS("Return %s to revision %s?"),
    /// The keys of the lease, in words.
    REVOKE_LEASE("Revoke the lease and delete %s?"),
    /// The revision.
    COMPACT("Remove the history before revision %s? Earlier values can no longer be read or"
            + " restored, and watches that start before it are canceled."),
    RECLAIM("Remove the history of all keys and defragment each member? Earlier changes can then"
            + " no longer be undone."),
    /// The prefix.
    REMOVE_QUOTA("Remove the quota of %s? The keys stay, and can then fill the store."),
    /// The members.
    DEFRAGMENT("Release unused disk space of %s? A member of etcd does not respond in the"
            + " meantime; kvd continues."),
    DISARM_ALARMS("Clear all alarms? Members accept writes again, even if their reason persists."),

    /// The member.
    ADD_LEARNER("Add %s as a learner?"),
    /// The member.
    ADD_VOTER("Add %s with a vote? It counts as a failed member until it has started. A learner is"
            + " safer."),
    /// The member.
    ADD_VOTER_WITHOUT_QUORUM("Add %s with a vote? The cluster stops until it has started. A learner"
            + " is safer."),
    /// The member.
    REMOVE_MEMBER("Remove %s from the cluster? Its data is no longer used, and it can come back"
            + " only as a new member with an empty data directory."),
    /// The member and its new URLs.
    CHANGE_PEER_URLS("Change the peer URLs of %s to %s? The other members then call it only"
            + " there."),
    /// The version.
    ENABLE_DOWNGRADE("Downgrade the cluster to %s? Features of later versions stop working."),

    ENABLE_AUTH("Turn authentication on? From then on every client must log in, and the user root"
            + " needs the role root."),
    DISABLE_AUTH("Turn authentication off? From then on everybody who reaches the cluster may read"
            + " and change everything."),
    /// The user.
    DELETE_USER("Delete the user %s?"),
    /// The role.
    DELETE_ROLE("Delete the role %s? Its users lose its permissions."),
    /// The user.
    GRANT_ROOT("Give the role root to %s? That user may then read and change everything, also"
            + " users and members."),
    /// The role and the user.
    REVOKE_ROLE("Remove the role %s from %s? That user loses its permissions at once."),
    /// The role, and `read`, `write` or `readwrite`.
    GRANT_ALL_KEYS("Give the role %s the permission %s for all keys?"),
    /// The keys in words, and the role.
    REVOKE_PERMISSION("Remove the permission for %s from the role %s? Its users lose it at once.");

    private final String template;

    GraveAction(String template) {
        this.template = template;
    }

    /// The action that adding a voter is. It counts for the quorum before it has started, and
    /// without a quorum a wrong URL cannot be corrected.
    public static GraveAction addingVoterTo(ClusterView view) {
        long voters = view.members().stream().filter(member -> !member.learner()).count() + 1;
        return view.respondingVoters() > voters / 2 ? ADD_VOTER : ADD_VOTER_WITHOUT_QUORUM;
    }

    /// The question with `%s` for each detail, for a page that fills them in itself.
    public String template() {
        return template;
    }

    /// The question with its details.
    public String question(Object... details) {
        return template.formatted(details);
    }
}
