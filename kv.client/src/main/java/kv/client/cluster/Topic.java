package kv.client.cluster;

/// What a warning is about: the page of the console on which to act, and the section of the manual
/// that explains it. Every [Verdict] and every advice has one, so each can be shown with links.
public enum Topic {

    HEALTH("overview", "docs/reference/monitoring.md#what-healthy-means"),

    MEMBER_DOWN("members", "docs/recovery.md#a-member-is-down-or-hangs"),
    LOST_QUORUM("members", "docs/recovery.md#lost-quorum"),
    REPLACEMENT("members", "docs/recovery.md#replace-a-member"),
    MEMBERSHIP("members", "docs/reference/clusters.md#changing-members"),
    JOIN("members", "docs/reference/clusters.md#the-steps-of-a-join"),
    REPLICA_LAG("members", "docs/reference/clusters.md#the-lag-of-a-replica"),
    ELECTIONS("members", "docs/clusters.md#when-the-leader-fails"),
    UPGRADE("members", "docs/upgrades.md#upgrading-kvd"),
    NEWER_ETCD("members", "docs/moving.md#going-back"),
    SLOW_DISK("members", "docs/recovery.md#a-disk-is-slow"),

    NO_SPACE("maintenance", "docs/recovery.md#no-space"),
    SMALL_DISK("maintenance", "docs/reference/storage.md#when-the-disk-is-too-small"),
    DATA_MEMORY("maintenance", "docs/memory.md#memory-quota-and-disk"),
    COMPACTION("maintenance", "docs/maintenance.md#automatic-compaction"),
    DEFRAGMENTATION("maintenance", "docs/reference/storage.md#freeing-space-and-defragmentation"),
    DIFFERENT_DATA("maintenance", "docs/recovery.md#members-differ"),
    DIFFERENT_REPLICA("maintenance", "docs/trial.md#if-the-replica-differs"),
    SNAPSHOTS("maintenance", "docs/backup.md#snapshots"),
    BACKUP("events", "docs/reference/backup.md#how-the-cluster-writes"),
    BACKUP_CLEAN_UP("events", "docs/backup.md#write-once-buckets"),
    PREFIX_QUOTAS("space", "docs/quotas.md#set-a-quota"),
    FULL_PREFIX("space", "docs/quotas.md#a-prefix-is-full"),
    DELETED_KEYS("history", "docs/recovery.md#keys-were-deleted"),

    FLOOD("clients", "docs/recovery.md#a-client-floods"),
    OVERLOAD("clients", "docs/recovery.md#a-member-is-overloaded"),
    RATE_LIMITS("clients", "docs/reference/limits.md#limits"),
    ROOM_FOR_CLIENTS("clients", "docs/memory.md#connections-and-watchers"),
    CONNECTIONS("clients", "docs/reference/limits.md#connections"),
    SLOW_WATCHERS("clients", "docs/reference/memory.md#watchers"),
    CLIENT_CERTIFICATES("clients", "docs/reference/security.md#warnings-about-clients"),

    AUTHENTICATION("access", "docs/security.md#a-password-from-the-start"),
    LOGINS("members", "docs/reference/security.md#users"),
    TLS("members", "docs/security.md#a-secure-cluster"),
    BORINGSSL("members", "docs/security.md#switch-to-boringssl"),
    EXPIRY("members", "docs/recovery.md#a-certificate-has-expired"),
    TRUST("members", "docs/reference/security.md#members-are-compared"),
    LOST_REVOCATIONS("members", "docs/security.md#keep-one-working-copy"),
    PEER_CONNECTIONS("events",
            "docs/reference/security.md#when-members-cannot-open-new-connections");

    private final String page;
    private final String section;

    Topic(String page, String section) {
        this.page = page;
        this.section = section;
    }

    /// The name of the console's page.
    public String page() {
        return page;
    }

    /// The section of the manual, such as `docs/recovery.md#no-space`.
    public String manual() {
        return section;
    }
}
