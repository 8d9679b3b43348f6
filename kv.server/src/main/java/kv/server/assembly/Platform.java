package kv.server.assembly;

import java.util.Map;
import java.util.Set;
import kv.member.config.RefusedStart;
import kv.member.log.Log;

/// Refuses to run on Windows, and on a processor architecture that etcd does not support,
/// unless `ETCD_UNSUPPORTED_ARCH` names it. The names are Go's.
public final class Platform {

    /// The environment variable with the name of an unsupported architecture on which the operator
    /// wants to run the server nevertheless.
    public static final String OVERRIDE = "ETCD_UNSUPPORTED_ARCH";

    private static final Log LOG = Log.of(Platform.class);
    private static final Set<String> SUPPORTED = Set.of("amd64", "arm64", "ppc64le", "s390x");
    private static final Map<String, String> NAMES = Map.of("x86_64", "amd64", "aarch64", "arm64",
            "x86", "386", "i386", "386", "loongarch64", "loong64");

    private Platform() {
    }

    /// Checks the operating system. kvd syncs directories, and reads Unix attributes of files.
    ///
    /// @throws RefusedStart on Windows
    public static void checkSystem() {
        String system = System.getProperty("os.name");
        if (system.startsWith("Windows")) {
            throw RefusedStart.because("kvd cannot run on " + system,
                    "it needs Linux or macOS, so use WSL or a container");
        }
    }

    /// Checks the architecture.
    ///
    /// @param architecture Java's name of the architecture
    /// @param environment the environment variables of the process
    /// @throws RefusedStart if the architecture is not supported
    public static void check(String architecture, Map<String, String> environment) {
        String name = NAMES.getOrDefault(architecture, architecture);
        if (SUPPORTED.contains(name)) {
            return;
        }
        if (!name.equals(environment.get(OVERRIDE))) {
            throw RefusedStart.because("Refusing to run etcd on unsupported architecture since "
                    + OVERRIDE + " is not set", name).advise("set " + OVERRIDE + "=" + name);
        }
        LOG.info("running etcd on unsupported architecture since " + OVERRIDE + " is set",
                "arch", name);
    }
}
