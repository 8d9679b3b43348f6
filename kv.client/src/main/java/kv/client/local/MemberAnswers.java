package kv.client.local;

import java.util.List;

/// The answers of a cluster's members to one of kvd's own calls.
///
/// @param all one answer for each member, in the order of their names
/// @param <T> the content of an answer
public record MemberAnswers<T>(List<MemberAnswer<T>> all) {

    /// The answers that have arrived.
    public List<T> values() {
        return all.stream().flatMap(answer -> answer.value().stream()).toList();
    }

    /// The members that have not answered.
    public List<MissingAnswer> missingAnswers() {
        return all.stream().flatMap(answer -> answer.failureReason().stream()
                .map(reason -> new MissingAnswer(answer.member(), reason))).toList();
    }
}
