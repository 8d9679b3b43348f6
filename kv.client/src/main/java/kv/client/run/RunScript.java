package kv.client.run;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kv.api.spi.client.ClientTls;

/// The variables that the script `run` sets for its command.
public record RunScript(Map<String, String> environment) {

    /// Reads the environment of this process.
    public static RunScript ofProcess() {
        return new RunScript(System.getenv());
    }

    /// Whether the script has started the command.
    public boolean isActive() {
        return "1".equals(environment.get("KVD_RUN"));
    }

    /// The script's endpoints and certificates, by the names of their flags without dashes. Empty
    /// outside the script, where these variables are meant only for kvsh and etcdctl.
    public Map<String, String> flagDefaults() {
        Map<String, String> defaults = new HashMap<>();
        for (String flag : List.of("endpoints", "cacert", "cert", "key")) {
            String value = environment.getOrDefault("ETCDCTL_" + flag.toUpperCase(Locale.ROOT), "");
            if (isActive() && !value.isEmpty()) {
                defaults.put(flag, value);
            }
        }
        return defaults;
    }

    /// Whether a connection is ruled out because no authority would verify its server. The script
    /// checks its own arguments, but does not see the commands of a shell.
    public boolean forbids(List<String> endpoints, ClientTls tls) {
        return isActive() && (tls.trustsAnybody() || tls.authorities().isEmpty()
                || !endpoints.stream().allMatch(url -> url.matches("https://.*|(?!unixs?:)[^/]*")));
    }
}
