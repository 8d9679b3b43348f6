package kv.client.local;

import java.util.Optional;

/// What one member has answered.
///
/// @param id the member's id
/// @param member its name, or its id if it has none
/// @param value empty if it has not answered
/// @param unknown the reason if it has not answered
/// @param <T> the content of an answer
public record Answer<T>(long id, String member, Optional<T> value, Optional<String> unknown) {
}
