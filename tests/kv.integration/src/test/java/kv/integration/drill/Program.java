package kv.integration.drill;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.List;

/// An etcd or a kvd that members can run.
///
/// @param version the version of etcd, such as `3.4.23`; empty for kvd
record Program(Path path, String version) {

    /// The kvd of an image.
    static Program kvd(Path image) {
        return new Program(image.resolve("bin/kvd"), "");
    }

    /// Asks an etcd for its version.
    static Program etcd(Path path) throws IOException {
        Process process = new ProcessBuilder(path.toString(), "--version").start();
        String output = new String(process.getInputStream().readAllBytes());
        return new Program(path, output.replaceFirst("(?s).*?etcd Version: ([\\d.]+).*", "$1"));
    }

    boolean isKvd() {
        return version.isEmpty();
    }

    /// Whether this is an etcd that is older than a version.
    boolean before(String other) {
        return !isKvd() && Version.parse(version).compareTo(Version.parse(other)) < 0;
    }

    /// Whether kvd refuses to begin beside this program while users are on.
    boolean checksFewerRights() {
        return !before("3.5.0") && before(firstWithAllChecks());
    }

    /// The patch level to which an etcd that checks fewer rights must be updated.
    String firstWithAllChecks() {
        return before("3.6.0") ? "3.5.30" : "3.6.11";
    }

    /// The version of etcd without the patch level, such as `3.4`.
    String minor() {
        return version.substring(0, version.lastIndexOf('.'));
    }

    /// The program that has the command `snapshot restore` for this one.
    Path restorer() {
        return isKvd() ? path : path.resolveSibling(before("3.5.0") ? "etcdctl" : "etcdutl");
    }

    /// The flags with which a member keeps so few entries that others soon need a snapshot. etcd
    /// 3.4 forgets its entries only at a restart.
    List<String> shortLog() {
        if (before("3.5.0")) {
            return List.of("--snapshot-count=40");
        }
        return List.of("--snapshot-count=40", before("3.6.0")
                ? "--experimental-snapshot-catchup-entries=10" : "--snapshot-catchup-entries=10");
    }

    @Override
    public String toString() {
        return isKvd() ? "kvd" : "etcd " + version;
    }
}
