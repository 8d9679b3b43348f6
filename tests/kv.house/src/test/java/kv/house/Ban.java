package kv.house;

import java.util.List;

/// A method or field that production code must not use.
///
/// @param owner fully qualified name of the type
/// @param member name of the method or field; `*` matches any characters. A `(` and the beginning
///     of a descriptor may follow the name, to ban only some methods of that name
/// @param reason why it is banned, and what to use instead
/// @param allowed patterns of class names that may use the member nevertheless; `*` matches any
///     characters
record Ban(String owner, String member, String reason, List<String> allowed) {

    private static final String URLS = "finds no host in a name with an underscore: use kv.net.Url";
    private static final String NAMES = "uses Java's resolver: use kv.net.dns.Resolver";
    private static final String HTTP = "uses Java's resolver and parser of URLs: use a Dialer";
    private static final String UNSYNCED = "a power failure can undo it: use DurableFile, or"
            + " FileAccess for a member's state";

    static final List<Ban> ALL = List.of(
            ban("java.lang.Thread", "sleep", "a fixed delay is unreliable: wait for a condition"
                    + " with a deadline, or use a timer"),
            ban("java.lang.Thread", "interrupt", "an interrupt closes the file channel in use for"
                    + " all threads: stop a loop through its own flag",
                    // These classes restore their own interrupt flag after a wait.
                    "kv.member.loop.LoopThread", "kv.server.assembly.OwnThread"),
            ban("java.lang.Thread", "stop", "not supported by the JVM: stop a loop through its own"
                    + " flag"),
            ban("java.lang.System", "exit", "only the main programs may exit: throw an exception",
                    "kv.daemon.*", "kv.shell.Main*", "kv.bench.*", "kv.simulation.*",
                    "kv.harness.SuccessiveServers"),
            ban("java.lang.Runtime", "exit", "only the main programs may exit: throw an exception"),
            ban("java.lang.Runtime", "halt", "skips the orderly stop: throw an exception",
                    "kv.tck.CrashingWriter"),
            ban("java.lang.System", "out", "only command-line programs print: log through"
                    + " System.Logger",
                    "kv.daemon.*", "kv.simulation.*", "kv.tck.*", "kv.harness.SuccessiveServers"),
            ban("java.lang.System", "err", "only command-line programs print: log through"
                    + " System.Logger",
                    "kv.daemon.*", "kv.shell.*",
                    // Prints header fields in Go's format, not as records of the server's log.
                    "kv.plugin.protocol.http2.header.HeaderBlock"),
            ban("java.lang.System", "currentTimeMillis", "use an injected Clock, so that tests"
                    + " control time",
                    "*Clock$*"),
            ban("java.lang.System", "nanoTime", "use an injected Clock, so that tests control time",
                    "*Clock", "*Clock$*", "kv.api.service.ClientCall", "kv.bench.*",
                    "kv.tck.DefragmentPauseCheck", "kv.shell.*", "kv.harness.Await",
                    "kv.testing.Polling", "kv.recipes.Deadline",
                    // It passes the clock to ConcurrentGets, whose results do not depend on time.
                    "kv.plugin.storage.rocksdb.RocksEngine",
                    "kv.plugin.protocol.*", "kv.transport.*", "kv.admin.*", "kv.client.*"),
            ban("java.lang.Throwable", "printStackTrace", "log through System.Logger, and say what"
                    + " failed", "kv.member.log.RecordHandler", "kv.junit.MemberLog"),
            ban("java.lang.Class", "forName", "a hidden dependency: declare uses and provides",
                    // CrashingWriter and FullDisk run as separate processes, so they need the
                    // class name of an engine.
                    "kv.tck.CrashingWriter", "kv.tck.FullDisk",
                    // Code for Java 21 cannot name the types of the foreign API.
                    "kv.api.process.SystemErrors"),
            ban("java.util.ServiceLoader", "load", "only the plugin catalog, and clients that run"
                    + " without a server, load providers",
                    "kv.plugin.protocol.grpc.GrpcClientProvider",
                    "kv.server.plugin.PluginCatalog", "kv.shell.Clients", "kv.bench.*Clients"),
            ban("java.lang.Math", "random", "use an injected random generator, so that tests can"
                    + " seed it"),
            ban("java.util.concurrent.ThreadLocalRandom", "current",
                    "use an injected random generator, so that tests can seed it", "kv.bench.*"),
            ban("java.util.UUID", "randomUUID",
                    "use an injected random generator, so that tests can seed it"),
            ban("java.util.concurrent.Executors", "newCachedThreadPool", "creates unlimited"
                    + " threads: use a fixed number, virtual threads for sockets, or FileThreads"),
            ban("java.net.URI", "getHost", URLS, "kv.simulation.*", "kv.bench.*", "kv.harness.*"),
            ban("java.net.URI", "getPort", URLS, "kv.bench.*", "kv.harness.*", "kv.junit.Relay"),
            ban("java.net.URI", "get*Authority", URLS, "kv.bench.*", "kv.harness.*"),
            ban("java.net.URI", "get*UserInfo", URLS),
            ban("java.net.InetAddress", "get*ByName", NAMES, "kv.net.dns.SystemResolver",
                    // Only for literals, which Java 21 cannot parse otherwise.
                    "kv.net.IpAddresses"),
            ban("java.net.InetAddress", "get*HostName", NAMES, "kv.net.dns.SystemResolver"),
            ban("java.net.InetAddress", "getLocalHost", NAMES, "kv.net.dns.SystemResolver"),
            ban("java.net.InetSocketAddress", "getHostName", NAMES),
            ban("java.net.InetSocketAddress", "<init>(Ljava/lang/String;", NAMES),
            ban("java.net.Socket", "<init>(Ljava/lang/String;", NAMES, "kv.bench.*"),
            ban("javax.naming.directory.InitialDirContext", "*", NAMES),
            ban("java.net.URL", "openConnection", HTTP, "kv.plugin.backup.s3.S3Connections"),
            ban("java.net.http.HttpClient", "*", HTTP, "kv.bench.*"),
            ban("java.nio.file.Files", "write*", UNSYNCED, "kv.bench.*", "kv.harness.*", "kv.tck.*",
                    "kv.simulation.*", "kv.client.manual.ManualCommands$*",
                    "kv.shell.command.interactive.EditCommand", "kv.member.events.EventLog$*"),
            ban("java.nio.file.Files", "copy", UNSYNCED, "kv.tck.*",
                    "kv.member.storage.ReadOnlyEngine"),
            ban("java.nio.file.Files", "move", UNSYNCED, "kv.api.process.DurableFile",
                    "kv.store.file.DiskFiles", "kv.member.log.RotatingFile", "kv.plugin.storage.*",
                    "kv.plugin.backup.file.*", "kv.harness.*"),
            ban("java.util.concurrent.ConcurrentSkipListMap", "<init>", "on arm64, its reads may"
                    + " pass an earlier volatile write: use a lock, or a fence as in Pins",
                    "kv.store.range.Pins",
                    // These do not depend on the order of a write and a later read.
                    "kv.member.backup.BackupMetrics", "kv.server.trust.RevocationHistory",
                    "kv.shell.Jobs", "kv.tck.*"),
            ban("java.lang.invoke.VarHandle", "*Fence", "no test can show that a fence is enough:"
                    + " use volatile fields or a lock",
                    // These need their fences on arm64, although they pass all tests without them.
                    "kv.store.range.Pins", "kv.store.index.LeafLayout"),
            ban("java.util.Timer", "*", "creates a thread: use the deadlines of a loop"),
            ban("java.lang.Object", "finalize", "finalization is deprecated: close resources"
                    + " explicitly"),
            ban("java.lang.System", "identityHashCode", "differs from run to run, so runs cannot be"
                    + " repeated"),
            ban("java.lang.System", "runFinalization", "finalization is deprecated: close resources"
                    + " explicitly"),
            ban("java.lang.System", "gc", "a full GC stops all threads: leave it to the collector",
                    // These keep the heap small, each for one collector, and explain why.
                    "kv.daemon.process.OldGeneration", "kv.daemon.process.HeapShrinker",
                    "kv.bench.*"));

    private static Ban ban(String owner, String member, String reason, String... allowed) {
        return new Ban(owner, member, reason, List.of(allowed));
    }

    boolean hits(String calledOwner, String calledMember, String descriptor) {
        return owner.equals(calledOwner) && (member.contains("(")
                ? (calledMember + descriptor).startsWith(member) : matches(member, calledMember));
    }

    /// Whether a class may use the banned member.
    boolean allows(String type) {
        return allowed.stream().anyMatch(pattern -> matches(pattern, type));
    }

    static boolean matches(String pattern, String type) {
        return type.matches(pattern.replace("$", "\\$").replace(".", "\\.").replace("*", ".*"));
    }
}
