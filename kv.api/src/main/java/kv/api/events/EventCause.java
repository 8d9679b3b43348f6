package kv.api.events;

import java.util.Arrays;
import java.util.Locale;

/// Why a leader was elected, or how the run before a start has ended. Of two members that name
/// different causes of one election, the one with the later constant knows more.
public enum EventCause {
    /// The member has not seen the cause, or it is one of a later release.
    UNKNOWN,
    /// The new leader no longer heard the previous one.
    SILENT,
    /// The previous leader closed its connections, and refused new ones.
    GONE,
    /// The previous leader handed over.
    TRANSFER,
    /// An orderly stop.
    STOP,
    /// The previous leader handed over because its disk had stalled.
    DISK,
    /// An error has stopped the member.
    FAILURE,
    /// The member has recorded no stop.
    CRASH;

    /// The cause that has a name in JSON, or [#UNKNOWN].
    public static EventCause of(String text) {
        return Arrays.stream(values()).filter(cause -> cause.text().equals(text)).findAny()
                .orElse(UNKNOWN);
    }

    /// The name in JSON.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
