package kv.server.flags;

import java.util.List;
import java.util.Map;
import kv.member.config.RefusedStart;
import kv.server.flags.table.FileKeys;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.text.BadValue;

/// Refuses a setting that protects a member, if it is ignored and the configuration file lacks it.
/// etcd ignores misplaced keys, and all flags and variables beside a file.
record IgnoredProtection(ConfigFile file) {

    private static final List<String> FLAGS = List.of("client-cert-auth", "client-crl-file",
            "client-cert-allowed-cn", "client-cert-allowed-hostname", "peer-client-cert-auth",
            "peer-crl-file", "peer-cert-allowed-cn", "peer-cert-allowed-hostname",
            "admin-trusted-ca-file", "root-password-file");

    /// Checks the flags and variables beside the file.
    void check(Map<String, String> flags, Map<String, String> environment) {
        for (String name : FLAGS) {
            Flag flag = FlagTable.find(name).orElseThrow();
            String reason = " is ignored beside a configuration file";
            check(flag, flags.getOrDefault(name, ""), "--" + name + reason);
            check(flag, environment.getOrDefault(flag.variable(), ""), flag.variable() + reason);
        }
    }

    /// @param finding where the value is, and why it is ignored
    void check(Flag flag, String value, String finding) {
        String name = flag.name();
        if (FLAGS.contains(name) && isOn(value) && !isInFile(name)
                // A CA file demands certificates too.
                && !isInFile(name.replace("client-cert-auth", "trusted-ca-file"))) {
            throw RefusedStart.because(BadValue.REFUSAL, finding).advise("set " + FileKeys.of(name)
                    + " in " + file.path() + "; to run without that protection, remove the ignored"
                    + " setting");
        }
    }

    private boolean isInFile(String flag) {
        return isOn(file.values().getOrDefault(flag, ""));
    }

    private static boolean isOn(String value) {
        return !value.matches("(?i)|false|f|no|off|0");
    }
}
