package kv.api.events;

import java.util.Arrays;
import java.util.Locale;

/// Why a leader was elected, or how a member's previous run ended. If two members report different
/// causes for one election, the constant that is declared later is the more informative.
public enum EventCause {
    /// The member did not observe the cause, or the cause is from a newer release.
    UNKNOWN,
    /// The new leader had stopped hearing from the previous leader.
    SILENT,
    /// The previous leader closed its connections, and refused new ones.
    GONE,
    /// The previous leader transferred its leadership.
    TRANSFER,
    /// The member was shut down in an orderly way.
    STOP,
    /// The previous leader transferred its leadership because its disk had stalled.
    DISK,
    /// An error has stopped the member.
    FAILURE,
    /// The member's previous run ended without recording a stop, as after a crash.
    CRASH;

    /// Returns the cause with the given JSON name, or [#UNKNOWN].
    public static EventCause of(String text) {
        return Arrays.stream(values()).filter(cause -> cause.text().equals(text)).findAny()
                .orElse(UNKNOWN);
    }

    /// The name of this cause in JSON.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
