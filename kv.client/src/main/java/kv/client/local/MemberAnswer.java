package kv.client.local;

import java.util.Optional;

/// One member's answer to one of kvd's own calls, or the reason why there is none.
///
/// @param id the member's id
/// @param member the member's name, or its id if it has none
/// @param value empty if the member has not answered
/// @param failureReason the reason if the member has not answered
/// @param <T> the content of an answer
public record MemberAnswer<T>(long id, String member, Optional<T> value,
        Optional<String> failureReason) {
}
