package kv.member.config;

/// Settings of the corruption checks, which compare hashes of the members' data.
///
/// @param initial whether a restarting member checks its data against the others before it serves
/// @param periodicNs interval of the leader's check of all members; 0 turns it off
/// @param compactions whether the leader also compares the hashes computed at compactions
/// @param compactionsNs interval of that comparison
/// @param filesNs interval of the verification of the member's own files; 0 turns it off
public record CorruptionConfig(
        boolean initial, long periodicNs, boolean compactions, long compactionsNs, long filesNs) {
}
