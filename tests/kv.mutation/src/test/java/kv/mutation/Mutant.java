package kv.mutation;

/// One change that the mutation tester PIT has made to the code, and whether tests detected it.
///
/// @param key identifies the mutant without a line number, as `Class.method | mutator | line's
///     text`. The second mutant with the same three parts has `mutator 2`, and so on
/// @param location the source file and the line number
/// @param status PIT's result, such as `KILLED`, `SURVIVED` or `NO_COVERAGE`
record Mutant(String key, String location, String status) {

    /// Whether the mutant went undetected: all tests passed, or no test reached the change.
    boolean survived() {
        return !failedTest() && !exceededTimeOrMemory();
    }

    /// Whether a test has failed, or the JVM has refused the changed class.
    boolean failedTest() {
        return status.equals("KILLED") || status.equals("NON_VIABLE");
    }

    private boolean exceededTimeOrMemory() {
        return status.equals("TIMED_OUT") || status.equals("MEMORY_ERROR");
    }
}
