package kv.shell;

import java.time.Instant;
import java.util.regex.Pattern;
import org.jline.reader.impl.history.DefaultHistory;

/// The shell's history, without lines that may contain a password.
final class FilteredHistory extends DefaultHistory {

    private static final Pattern SECRET = Pattern.compile(
            "--(dest-|new-user-)?(user|password)\\b|--auth-jwt-token"
                    + "|\\A(?>.*?\\buser\\b).*\\b(add|passwd)\\b"
                    + "|(?i:pass(word|wd)?|pw|secret|token)=", Pattern.DOTALL);

    /// Returns whether a text may contain a password. It may consist of several pasted lines.
    static boolean mayHavePassword(String line) {
        return SECRET.matcher(line).find();
    }

    @Override
    public void add(Instant time, String line) {
        if (!mayHavePassword(line)) {
            super.add(time, line);
        }
    }
}
