package kv.client.syntax;

/// The first mistake in a text. Immutable.
///
/// @param syntax the syntax that the text should have
/// @param line the line of the mistake, from 1
/// @param problem what is wrong there
public record SyntaxError(Syntax syntax, int line, String problem) {

    private static final int MAX_PROBLEM_LENGTH = 200;

    /// Shortens the problem, which may quote a name of any length.
    public SyntaxError {
        if (problem.length() > MAX_PROBLEM_LENGTH) {
            problem = problem.substring(0, MAX_PROBLEM_LENGTH) + "…";
        }
    }

    static SyntaxError ofDuplicate(Syntax syntax, int line, String name) {
        return new SyntaxError(syntax, line, "the name \"" + name + "\" appears twice");
    }

    /// Describes the mistake for the user.
    public String sentence() {
        return "This is not " + syntax + " at line " + line + ": " + problem + ".";
    }
}
