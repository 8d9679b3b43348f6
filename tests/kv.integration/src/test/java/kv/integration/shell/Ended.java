package kv.integration.shell;

/// The result of a command.
///
/// @param code the exit code
/// @param out the text on standard output
/// @param err the text on standard error
record Ended(int code, String out, String err) {
}
