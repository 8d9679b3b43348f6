package kv.client.local;

import java.util.List;

/// The answers of a cluster's members to one of kvd's own calls.
///
/// @param all one answer for each member, in the order of their names
/// @param <T> the content of an answer
public record Answers<T>(List<Answer<T>> all) {

    /// The answers that have arrived.
    public List<T> values() {
        return all.stream().flatMap(answer -> answer.value().stream()).toList();
    }

    /// The members that have not answered.
    public List<Unknown> unknown() {
        return all.stream().flatMap(answer -> answer.unknown().stream()
                .map(reason -> new Unknown(answer.member(), reason))).toList();
    }
}
