package kv.member.config;

import java.util.Locale;
import java.util.Optional;
import kv.api.text.EtcdReleases;

/// The versions that kvd reports: the compatible etcd version, and its own.
public final class Version {

    /// The etcd version that kvd is compatible with, as reported to clients.
    public static final String ETCD = EtcdReleases.NEWEST;

    private Version() {
    }

    /// kvd's own version, from its Java module or its jar; `unknown` if it has neither.
    public static String own() {
        var descriptor = Version.class.getModule().getDescriptor();
        return (descriptor != null ? descriptor.rawVersion()
                : Optional.ofNullable(Version.class.getPackage().getImplementationVersion()))
                .orElse("unknown");
    }

    /// The output of `--version`: etcd's four lines, with Java instead of Go, and kvd's own
    /// version.
    public static String text() {
        return """
                etcd Version: %s
                kvd Version: %s
                Java Version: %s
                Java OS/Arch: %s/%s
                """.formatted(ETCD, own(), System.getProperty("java.version"),
                System.getProperty("os.name").toLowerCase(Locale.ROOT),
                System.getProperty("os.arch"));
    }
}
