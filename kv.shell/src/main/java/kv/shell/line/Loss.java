package kv.shell.line;

/// What the rules for quotes take from a word, although its writer probably meant it as text.
public enum Loss {

    /// As in `C:\temp`.
    BACKSLASH("a backslash before a letter was dropped: put single quotes around the text to keep"
            + " it"),
    /// As in `{"a":yes}`.
    QUOTES("the value is not JSON, so its quotes were dropped: put single quotes around it to keep"
            + " them"),
    /// All but the first line of malformed JSON. Such a command does not run.
    LINES("the value of several lines is not JSON: correct it, or put single quotes around it");

    private final String message;

    Loss(String message) {
        this.message = message;
    }

    /// What has happened, and how to avoid it.
    public String message() {
        return message;
    }
}
