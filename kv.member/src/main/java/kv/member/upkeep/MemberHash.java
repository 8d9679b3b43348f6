package kv.member.upkeep;

import kv.store.engine.KvHash;

/// The hash of a member's data.
///
/// @param hash hash up to the requested revision
/// @param revision the member's current revision when it responded
/// @param comparable false if the hash may depend on the progress of a compaction: where no key
///     exists, etcd's hash includes the compacted rows that are not deleted yet
public record MemberHash(KvHash hash, long revision, boolean comparable) {

    /// The hash of another member, which does not tell whether it has keys.
    public MemberHash(KvHash hash, long revision) {
        this(hash, revision, true);
    }
}
