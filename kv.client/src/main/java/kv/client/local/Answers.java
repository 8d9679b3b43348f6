package kv.client.local;

import java.util.List;

/// What the members of a cluster have answered.
///
/// @param all one for each member, in the order of their names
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
