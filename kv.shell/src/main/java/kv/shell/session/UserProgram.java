package kv.shell.session;

import java.util.List;
import java.util.Map;

/// Creates processes for programs that the user names, such as that of `lock`. They run in the
/// user's locale, and not in that of Java, which the launcher of kvsh sets. Stateless.
public final class UserProgram {

    /// The launcher keeps the user's values of these variables, under names with [#KEPT] in front.
    private static final List<String> LOCALE = List.of("LC_ALL", "LANGUAGE");
    private static final String KEPT = "KVSH_";

    private UserProgram() {
    }

    /// Creates a process, which the caller starts.
    ///
    /// @param command the program and its arguments
    public static ProcessBuilder of(List<String> command) {
        var process = new ProcessBuilder(command);
        restoreLocale(process.environment());
        return process;
    }

    static void restoreLocale(Map<String, String> environment) {
        for (String variable : LOCALE) {
            String value = environment.remove(KEPT + variable);
            if (value != null) {
                environment.put(variable, value); // an empty value is the same as none
            }
        }
    }
}
