package kv.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Something that a test needs and that not every machine offers. Each feature is tried once per
/// JVM, because an installed program may still be refused. Any thread.
///
/// A test skips itself with `ifMissing(Assumptions::abort)`, or asks [#isAvailable()] and does
/// without. With `-Dkvd.ci=true` or the variable `KVD_CI`, both fail if the feature is missing.
public final class HostFeature {

    public static final HostFeature PROC = new HostFeature(
            "Linux's /proc", () -> Files.isReadable(Path.of("/proc/self/status")));
    public static final HostFeature IPV6 = new HostFeature(
            "the IPv6 address ::1", () -> canBind(loopbackIpv6()));
    /// macOS has only 127.0.0.1.
    public static final HostFeature MORE_LOOPBACK_ADDRESSES = new HostFeature(
            "loopback addresses other than 127.0.0.1", () -> canBind(new byte[] {127, 0, 0, 3}));
    /// Ubuntu 24.04 and most containers refuse these.
    public static final HostFeature USER_NAMESPACES = new HostFeature(
            "the right to mount in a user namespace, with unshare",
            () -> succeeds("unshare", "-rm", "mount", "-t", "tmpfs", "probe", "/tmp"));
    public static final HostFeature STRACE = new HostFeature(
            "strace 5.3 or later, and the right to trace a process",
            () -> succeeds("strace", "-Df", "--seccomp-bpf", "-e", "trace=fsync", "true"));
    public static final HostFeature GLIBC = new HostFeature(
            "glibc", () -> succeeds("getconf", "GNU_LIBC_VERSION"));
    public static final HostFeature GNU_ENV = new HostFeature(
            "GNU's env with --default-signal",
            () -> succeeds("env", "--default-signal=INT", "true"));
    /// On a Mac without developer tools, `python3` exists but fails.
    public static final HostFeature PYTHON = new HostFeature(
            "python3", () -> succeeds("python3", "-c", "import subprocess"));
    public static final HostFeature BASH = new HostFeature(
            "bash in /bin", () -> succeeds("/bin/bash", "-c", "true"));
    /// macOS has bash 3.2.
    public static final HostFeature BASH_4 = new HostFeature(
            "bash 4 or later", () -> succeeds("bash", "-c", "mapfile </dev/null"));
    public static final HostFeature SHELLCHECK = new HostFeature(
            "shellcheck 0.7 or later",
            () -> succeeds("shellcheck", "--norc", "--source-path=.", "--shell=sh", "/dev/null"));

    private final String description;
    private final BooleanSupplier probe;
    private final boolean mandatory;
    private Boolean available;

    private HostFeature(String description, BooleanSupplier probe) {
        this(description, probe, isCi());
    }

    HostFeature(String description, BooleanSupplier probe, boolean mandatory) {
        this.description = description;
        this.probe = probe;
        this.mandatory = mandatory;
    }

    /// Whether this run must leave out no test.
    public static boolean isCi() {
        return Boolean.getBoolean("kvd.ci") || System.getenv("KVD_CI") != null;
    }

    /// Whether this machine has the feature.
    ///
    /// @throws AssertionError in CI, if the feature is missing
    public synchronized boolean isAvailable() {
        if (available == null) {
            available = probe.getAsBoolean();
        }
        if (!available && mandatory) {
            throw new AssertionError(reason() + ", and CI must run every test");
        }
        return available;
    }

    /// Passes the reason to `skip` if the feature is missing.
    public void ifMissing(Consumer<String> skip) {
        if (!isAvailable()) {
            skip.accept(reason());
        }
    }

    private String reason() {
        return "this machine lacks " + description;
    }

    static boolean succeeds(String... command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    private static byte[] loopbackIpv6() {
        byte[] address = new byte[16];
        address[15] = 1;
        return address;
    }

    private static boolean canBind(byte[] address) {
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(address), 0));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
