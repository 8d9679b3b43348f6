package kv.integration.shell;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// One way to use a command: a row of the matrix of [TroubleIT].
///
/// @param name the name of the command, optionally followed by a comma and the variant
/// @param arguments the command's arguments, with the placeholders that
///     [CommandFixture#commandLine] fills in
/// @param startProbe checks whether a long-running command has begun its work; null for other
///     commands
/// @param progressProbe gives a command that has outlived the fault something to do, and checks
///     whether the command has done it; never true for a command that has to end
record CommandUse(String name, String arguments, Probe startProbe, Probe progressProbe) {

    private static final Probe NEVER_TRUE = _ -> false;

    /// The uses of the commands that etcdctl has too.
    static final List<CommandUse> ETCDCTL_USES = List.of(
            of("put", "{key}/new v"), of("get", "{key}/k"), of("get, stream", "--stream {key}/k"),
            of("del", "{key}/k"), of("txn", ""), of("compaction", "1"),
            new CommandUse("watch", "--rev=1 {key}/k", printed("first"),
                    changed("k", printed("second"))),
            of("lease grant", "600"), of("lease revoke", "{lease}"), of("lease list", ""),
            of("lease timetolive", "{lease}"), of("lease keep-alive, once", "--once {lease}"),
            new CommandUse("lease keep-alive", "{lease}", printed("keepalived"),
                    run -> run.fixture().revokeLease()),
            new CommandUse("lock", "--ttl=600 {key}/queue", printed("/queue/"), printed("/queue/")),
            new CommandUse("lock, program", "--ttl=600 {key}/queue sh {folder}/.program",
                    run -> run.fixture().isProgramRunning(), run -> run.fixture().endProgram()),
            new CommandUse("lock, waiting", "--ttl=600 {key}/taken touch {folder}/ran", queued(),
                    freed(NEVER_TRUE)),
            new CommandUse("elect", "{key}/queue me", printed("/queue/"), printed("/queue/")),
            new CommandUse("elect, waiting", "{key}/taken me", queued(), freed(printed("/taken/"))),
            new CommandUse("elect, listening", "-l {key}/taken", printed("first"),
                    changed("taken/0", printed("second"))),
            new CommandUse("make-mirror", "--prefix={key}/k --dest-prefix={key}/copy {endpoint}",
                    copied("first"), changed("k", copied("second"))),
            new CommandUse("check perf", "--prefix={key}/load/", loading(), loading()),
            // `check datascale` refuses a prefix that has keys, so it makes no load here. It would
            // make its load in the same way as `check perf`.
            of("check datascale", "--prefix={key}/"),
            of("member list", ""), of("member add", "new --learner --peer-urls={url}"),
            of("member remove", "1234"), of("member promote", "1234"),
            of("member update", "1234 --peer-urls={url}"), of("move-leader", "{member}"),
            of("endpoint status", ""), of("endpoint health", ""), of("endpoint hashkv", ""),
            of("alarm list", ""), of("alarm disarm", ""), of("defrag", ""),
            of("snapshot save", "{folder}/db"), of("downgrade validate", "3.6"),
            of("downgrade enable", "3.0"), of("downgrade cancel", ""),
            of("auth status", ""), of("auth enable", ""), of("auth disable", ""),
            of("user add", "new:secret"), of("user delete", "{name}"), of("user get", "{name}"),
            of("user list", ""), of("user passwd", "{name} --interactive=false"),
            of("user grant-role", "{name} {name}"), of("user revoke-role", "{name} {name}"),
            of("role add", "new"), of("role delete", "{name}"), of("role get", "{name}"),
            of("role list", ""), of("role grant-permission", "{name} write k"),
            of("role revoke-permission", "{name} k"),
            of("version", ""), of("options", ""), of("completion", "bash"));

    /// The uses of the commands that only kvsh has.
    static final List<CommandUse> KVSH_ONLY_USES = List.of(
            of("ls", "{key}/"), of("tree", "{key}/"), of("cd", "{key}/"), of("pwd", ""),
            of("find", "{key}"), of("locks", "{key}/"),
            of("cp", "{key}/k {key}/copy"), of("mv", "{key}/k {key}/copy"),
            of("export", "{key}/ {folder}/keys"), of("import", "{folder}/.export"),
            of("diff", "{key}/k {key}/taken/0"), of("log", "{key}/k"), of("log, folder", "{key}/"),
            of("revert", "{key}/k @1 --yes"), of("edit", "{key}/k"), of("connect", ""),
            of("status", ""), of("advice", ""), of("reclaim", ""), of("du", "{key}/"),
            of("du, history", "--history {key}/"), of("bigkeys", "{key}/"),
            of("top", "--time=1s {key}/"), of("stat", "--count=1 {key}/"),
            of("latency", "--count=1"), of("slow", ""), of("audit", ""), of("events", ""),
            new CommandUse("monitor", "{key}/k", run -> run.fixture().put("k", "first")
                    && run.output().contains("first"), changed("k", printed("second"))),
            of("limit set", "user {name} --requests=1"), of("limit list", ""),
            of("auth accept-lost-revocations", ""),
            of("limit lift", "user {name}"), of("snapshot order", ""),
            of("quota set", "{key}/ --keys=100"), of("quota list", ""), of("quota remove", "none"),
            of("snapshot status", "db"), of("snapshot restore", "db"),
            of("manual", "{folder}/.pages"));

    static final List<CommandUse> ALL =
            Stream.concat(ETCDCTL_USES.stream(), KVSH_ONLY_USES.stream()).toList();

    /// A check of a started command, which is polled until it returns true.
    @FunctionalInterface
    interface Probe {
        boolean ask(CommandRun run) throws IOException;
    }

    private static CommandUse of(String name, String line) {
        return new CommandUse(name, line, null, NEVER_TRUE);
    }

    private static Probe printed(String text) {
        return run -> run.output().contains(text);
    }

    private static Probe changed(String key, Probe then) {
        return run -> run.fixture().put(key, "second") && then.ask(run);
    }

    private static Probe queued() {
        return run -> run.fixture().remainingKeysAndFiles().contains("taken/*");
    }

    private static Probe freed(Probe then) {
        return run -> run.fixture().delete("taken/0") && then.ask(run);
    }

    private static Probe copied(String value) {
        return run -> run.fixture().has("copy", value);
    }

    private static Probe loading() {
        return run -> run.fixture().remainingKeysAndFiles().contains("load/*");
    }

    /// The name of the command.
    String command() {
        return name.replaceFirst(",.*", "");
    }

    /// Whether the command runs until something ends it.
    boolean isLongRunning() {
        return startProbe != null;
    }

    /// Whether this command's success would change what happens to other commands.
    boolean affectsOtherCommands() {
        return name.matches("member (add|remove|update)|alarm disarm|reclaim");
    }
}
