package kv.harness;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A kvd or etcd executable that members can run.
///
/// @param version the version of etcd, such as `3.4.23`; empty for kvd
public record ServerProgram(Path path, String version) {

    /// The kvd of this build.
    public static final ServerProgram KVD = kvd(LinkedImage.BUILT);

    private static final String GIVEN_ETCD = System.getProperty("kvd.etcd", "");

    /// The kvd of an image.
    public static ServerProgram kvd(LinkedImage image) {
        return new ServerProgram(image.resolve("bin/kvd"), "");
    }

    /// The etcd in `-Dkvd.etcd=PATH`, or else Debian's.
    public static ServerProgram etcd() throws IOException {
        return GIVEN_ETCD.isEmpty() ? debianEtcd() : etcd(Path.of(GIVEN_ETCD));
    }

    /// The etcd at a path. Runs the executable to find its version.
    public static ServerProgram etcd(Path path) throws IOException {
        return new ServerProgram(path, ExternalCommand.of(path).succeed("--version")
                .replaceFirst("(?s).*?etcd Version: ([\\d.]+).*", "$1"));
    }

    /// The etcd in `-Dkvd.etcd=PATH`, if that is set.
    public static Optional<ServerProgram> givenEtcd() throws IOException {
        return GIVEN_ETCD.isEmpty() ? Optional.empty() : Optional.of(etcd(Path.of(GIVEN_ETCD)));
    }

    /// The etcd on the `PATH`.
    public static ServerProgram debianEtcd() throws IOException {
        ExternalProgram.require("etcdctl", "etcd-client");
        return etcd(ExternalProgram.require("etcd", "etcd-server"));
    }

    /// Debian's etcdctl as a client of a server, with long timeouts.
    public static ExternalCommand etcdctl(Object endpoint) {
        return ExternalCommand.of(ExternalProgram.require("etcdctl", "etcd-client"),
                "--endpoints", endpoint, "--dial-timeout", "10s", "--command-timeout", "20s")
                .withoutEnv("ETCDCTL_API");
    }

    public boolean isKvd() {
        return version.isEmpty();
    }

    /// Whether this is an etcd that is older than a version.
    public boolean isEtcdBefore(String other) {
        return !isKvd() && Version.parse(version).compareTo(Version.parse(other)) < 0;
    }

    /// The version of etcd without the patch level, such as `3.4`.
    public String minorVersion() {
        return version.substring(0, version.lastIndexOf('.'));
    }

    /// The flags with which a member keeps so few log entries that a lagging member soon needs a
    /// snapshot. etcd 3.4 drops its entries only at a restart.
    public List<String> shortLogFlags() {
        if (isEtcdBefore("3.5.0")) {
            return List.of("--snapshot-count=40");
        }
        return List.of("--snapshot-count=40", isEtcdBefore("3.6.0")
                ? "--experimental-snapshot-catchup-entries=10" : "--snapshot-catchup-entries=10");
    }

    /// The command `snapshot restore` of the matching tool: kvd, etcdctl or etcdutl.
    ExternalCommand restoreCommand() {
        Path tool = isKvd()
                ? path : path.resolveSibling(isEtcdBefore("3.5.0") ? "etcdctl" : "etcdutl");
        return ExternalCommand.of(tool, "snapshot", "restore");
    }

    @Override
    public String toString() {
        return isKvd() ? "kvd" : "etcd " + version;
    }
}
