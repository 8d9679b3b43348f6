package kv.member.upkeep;

import kv.store.engine.KvHash;

/// The hash of a member's data.
///
/// @param hash hash up to the requested revision
/// @param revision the member's current revision when it responded
public record MemberHash(KvHash hash, long revision) {
}
