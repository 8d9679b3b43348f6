package kv.member.log;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes passwords from a command line that is logged. Stateless.
public final class LoggedArguments {

    private static final String HIDDEN = "<hidden>";
    private static final Pattern FLAG = Pattern.compile("--?discovery-(password|user)(=.*)?",
            Pattern.DOTALL);

    private LoggedArguments() {
    }

    /// Returns the arguments with `<hidden>` in place of each password.
    public static List<String> of(List<String> arguments) {
        List<String> logged = new ArrayList<>(arguments.size());
        String pending = null;
        for (String argument : arguments) {
            Matcher flag = FLAG.matcher(argument);
            if (pending != null) {
                logged.add(value(pending, argument));
                pending = null;
            } else if (!flag.matches()) {
                logged.add(argument);
            } else if (flag.group(2) == null) {
                pending = flag.group(1);
                logged.add(argument);
            } else {
                int start = argument.indexOf('=') + 1;
                logged.add(argument.substring(0, start)
                        + value(flag.group(1), argument.substring(start)));
            }
        }
        return logged;
    }

    /// Hides the password in the value of a flag. The value of `--discovery-user` may also have the
    /// form `name:password`.
    private static String value(String flag, String value) {
        if (flag.equals("password")) {
            return HIDDEN;
        }
        int colon = value.indexOf(':');
        return colon < 0 ? value : value.substring(0, colon + 1) + HIDDEN;
    }
}
