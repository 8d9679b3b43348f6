package kv.member.log;

import java.util.List;

/// The fields of one log record. Passed through java.util.logging as the record's only parameter.
/// Immutable.
///
/// @param pairs alternating names and values
/// @param fatal whether the level is `fatal`, which java.util.logging does not have
record Fields(List<Object> pairs, boolean fatal) {
}
