package kv.shell.line;

/// Characters that the quoting rules remove from a word, although the user probably meant them as
/// text.
public enum QuotingLoss {

    /// A backslash before a letter, as in `C:\temp`.
    BACKSLASH("a backslash before a letter was dropped: put single quotes around the text to keep"
            + " it"),
    /// The quotes of malformed JSON, as in `{"a":yes}`.
    QUOTES("the value is not JSON, so its quotes were dropped: put single quotes around it to keep"
            + " them"),
    /// All but the first line of malformed JSON. Such a command does not run.
    LINES("the value of several lines is not JSON: correct it, or put single quotes around it");

    private final String message;

    QuotingLoss(String message) {
        this.message = message;
    }

    /// A message that says what was dropped, and how to avoid that.
    public String message() {
        return message;
    }
}
