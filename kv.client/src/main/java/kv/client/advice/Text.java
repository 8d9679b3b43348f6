package kv.client.advice;

/// Times in sentences. Stateless.
final class Text {

    private static final double MINUTE_S = 60;
    private static final double HOUR_S = 60 * MINUTE_S;
    private static final double DAY_S = 24 * HOUR_S;

    private Text() {
    }

    static String millis(double seconds) {
        return Math.round(seconds * 1_000) + " ms";
    }

    /// Formats a duration in its largest fitting unit, such as `3 days`.
    static String duration(double seconds) {
        if (seconds >= 2 * DAY_S) {
            return Math.round(seconds / DAY_S) + " days";
        }
        if (seconds >= 2 * HOUR_S) {
            return Math.round(seconds / HOUR_S) + " hours";
        }
        return Math.max(1, Math.round(seconds / MINUTE_S)) + " minutes";
    }
}
