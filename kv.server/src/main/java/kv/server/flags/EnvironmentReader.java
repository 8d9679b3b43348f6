package kv.server.flags;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.api.text.SecretRedactor;
import kv.member.config.RefusedStart;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.table.FlagUnits;
import kv.server.flags.text.BadValue;

/// Reads the `ETCD_*` environment variables. Setting both a flag and its variable is an error.
/// Unknown variables are ignored with a warning.
final class EnvironmentReader {

    private static final String PREFIX = "ETCD_";
    private static final String ROOT_PASSWORD = "ETCD_ROOT_PASSWORD";

    private final Map<String, String> environment;
    private final List<Notice> notices;

    EnvironmentReader(Map<String, String> environment, List<Notice> notices) {
        this.environment = environment;
        this.notices = notices;
    }

    /// Adds the flags from the environment to those from the command line.
    ///
    /// @param given the values from the command line, by flag name
    /// @throws RefusedStart if a flag is set twice or a value is invalid
    Map<String, String> with(Map<String, String> given) {
        Map<String, String> all = new LinkedHashMap<>(given);
        Map<String, String> left = new TreeMap<>();
        environment.forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                left.put(name, value);
            }
        });
        if (left.remove("ETCD_VERSION") != null) {
            notices.add(Notice.warn("cannot set special environment variable",
                    "key", "ETCD_VERSION"));
        }
        left.remove("ETCD_UNSUPPORTED_ARCH");
        left.remove(FlagTable.CONFIG_FILE.variable());
        boolean backup = given.containsKey("backup-url")
                || !left.getOrDefault("ETCD_BACKUP_URL", "").isEmpty();
        for (Flag flag : FlagTable.all()) {
            String value = left.get(flag.variable());
            if (value != null && given.containsKey(flag.name())) {
                throw conflict(flag);
            }
            if (value != null && !value.isEmpty() && (backup || !isOfScript(flag, value))) {
                left.remove(flag.variable());
                all.put(flag.name(), checked(flag, value));
                notices.add(Notice.info("recognized and used environment variable",
                        "variable-name", flag.variable(),
                        "variable-value", SecretRedactor.redactSetting(flag.name(), value)));
            }
        }
        new ArrayList<>(left.entrySet()).forEach(entry -> notices.add(
                Notice.warn("unrecognized environment variable",
                        "environment-variable", entry.getKey() + "="
                                + SecretRedactor.redactUnknownVariable(
                                        entry.getKey(), entry.getValue()))));
        return all;
    }

    /// Warns of variables whose user expects a protection that they do not give.
    static List<Notice> ignoredPasswords(Map<String, String> environment, boolean hasConfigFile) {
        List<String> ignored = hasConfigFile
                ? List.of(ROOT_PASSWORD, ROOT_PASSWORD + "_FILE") : List.of(ROOT_PASSWORD);
        return ignored.stream().filter(name -> !environment.getOrDefault(name, "").isEmpty())
                .map(name -> Notice.warn(name + " is ignored, and does not turn authentication on",
                        "next-step", "name a file with the password in " + (hasConfigFile
                                ? "the configuration file, as root-password-file"
                                : "--root-password-file")))
                .toList();
    }

    /// etcd ignores variables such as `ETCD_BACKUP_RETENTION`, so scripts give them other meanings.
    private static boolean isOfScript(Flag flag, String value) {
        try {
            flag.parse(value);
            return false;
        } catch (BadValue e) {
            return flag.name().startsWith("backup-");
        }
    }

    private static String checked(Flag flag, String value) {
        try {
            flag.parse(value);
            return value;
        } catch (BadValue e) {
            throw RefusedStart.because(BadValue.REFUSAL, "invalid value \"" + value + "\" for "
                    + flag.variable() + ": " + e.getMessage())
                    .advise(FlagUnits.describe(flag).map(valid -> "use " + valid).orElse(""));
        }
    }

    private static RefusedStart conflict(Flag flag) {
        return RefusedStart.because(
                "conflicting environment variable is shadowed by corresponding command-line flag "
                        + "(either unset environment variable or disable flag))",
                flag.variable() + " and --" + flag.name() + " are both set")
                .advise("unset " + flag.variable() + ", or omit --" + flag.name());
    }
}
