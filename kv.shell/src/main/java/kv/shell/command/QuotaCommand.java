package kv.shell.command;

import com.google.gson.JsonNull;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import kv.api.KvException;
import kv.api.report.QuotaDefinition;
import kv.api.text.SizeText;
import kv.client.keys.KeySpace;
import kv.client.quota.ClusterQuotas;
import kv.client.quota.QuotaDefinitions;
import kv.client.quota.QuotaReview;
import kv.client.quota.QuotaRow;
import kv.client.safety.GraveAction;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.render.Listing;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.Connection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands `quota set`, `quota list` and `quota remove`.
@Command(name = "quota", synopsisSubcommandLabel = "COMMAND", description = {
    "Limits the bytes and keys that a prefix may store.",
    "It needs the rights to the keys under _kvd/quotas/. Only root sees the usage."})
final class QuotaCommand {

    private static final List<String> COLUMNS = List.of("prefix", "bytes", "max_bytes", "keys",
            "max_keys", "percent", "refused", "state");
    private static final String NO_VALUE = "-";

    private final Kvsh kvsh;

    QuotaCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Command(name = "set", description = {
        "Sets the quota of a prefix, and replaces all settings of its earlier quota.",
        "Writes that exceed the quota fail with ResourceExhausted. Prefixes must not overlap."},
            footer = "Example: quota set /tenant-a/ --bytes 500MiB --keys 500000")
    void set(@Parameters(paramLabel = "KEY_PREFIX") String prefix,
            @Option(names = "--bytes", paramLabel = "SIZE",
                    description = "size of the live keys and values, such as 500MiB") String bytes,
            @Option(names = "--keys", paramLabel = "N", description = "number of live keys")
            Long keys,
            @Option(names = "--warn-only", description = "report the usage, but refuse no write")
            boolean warnOnly) {
        QuotaDefinition quota = definition(kvsh.place().key(prefix), bytes, keys, warnOnly);
        // Asked first, so that no error follows a change that has succeeded.
        ClusterQuotas members = kvsh.connection().atMembers(ClusterQuotas::read);
        try (var store = new ConnectedKeys(kvsh.connection())) {
            printChange(TypedBytes.of(quota.prefix()), QuotaDefinitions.set(store, quota));
        }
        QuotaReview review = kvsh.connection().atMembers(calls -> QuotaReview.read(calls, quota));
        if (isForPeople()) {
            kvsh.out().println(review.usage());
        }
        review.warnings().forEach(warning -> kvsh.err().println("warning: " + warning));
        members.warnings().forEach(kvsh.err()::println);
    }

    private static QuotaDefinition definition(
            String prefix, String bytes, Long keys, boolean warnOnly) {
        if (bytes == null && keys == null) {
            throw Invocation.badArguments("quota set needs --bytes, --keys or both");
        }
        if (TypedBytes.isBinary(prefix)) {
            throw Invocation.badArguments("the prefix of a quota must be UTF-8");
        }
        try {
            return new QuotaDefinition(
                    prefix, QuotaDefinitions.parseSize(bytes), keys, warnOnly);
        } catch (IllegalArgumentException invalid) {
            throw Invocation.badArguments(invalid.getMessage());
        }
    }

    @Command(name = "remove", description = "Removes the quota of a prefix. The keys stay.",
            footer = "Example: quota remove /tenant-a/")
    void remove(@Parameters(paramLabel = "KEY_PREFIX") String typed,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        ByteString prefix = TypedBytes.of(kvsh.place().key(typed));
        kvsh.confirm(meant, GraveAction.REMOVE_QUOTA, KeyText.of(prefix));
        try (var store = new ConnectedKeys(kvsh.connection())) {
            QuotaDefinitions.remove(store, prefix);
        }
        printChange(prefix, "Removed the quota of " + KeyText.of(prefix) + ".");
    }

    private void printChange(ByteString prefix, String sentence) {
        try (var listing = new ListingStream(kvsh.format(), kvsh.out(), "prefix", "result")) {
            listing.add(sentence, prefix, sentence);
        }
    }

    @Command(name = "list", description = "Lists the quotas with their usage.")
    void list() {
        ClusterQuotas members = kvsh.connection().atMembers(ClusterQuotas::read);
        List<QuotaRow> rows =
                kvsh.connection().read(true, caller -> members.rows(KeySpace.of(caller)));
        if (rows.isEmpty() && isForPeople()) {
            kvsh.out().println("No quotas.");
            return;
        }
        kvsh.format().list(new Listing(COLUMNS, rows.stream().map(this::cells).toList()));
        for (QuotaRow row : rows) {
            if (!row.problem().isEmpty()) {
                kvsh.err().println("The quota of " + KeyText.of(row.prefix()) + " is ignored: "
                        + row.problem() + ". Use quota set or quota remove.");
            }
        }
        members.warnings().forEach(kvsh.err()::println);
    }

    private boolean isForPeople() {
        return kvsh.formatName().equals("simple");
    }

    private List<Object> cells(QuotaRow row) {
        return List.of(isForPeople() ? KeyText.of(row.prefix()) : row.prefix(),
                sizeCell(row.bytes().used()), sizeCell(row.bytes().limit()),
                cell(row.keys().used()), cell(row.keys().limit()), cell(row.percentUsed()),
                row.refusedCount(), row.state());
    }

    private Object sizeCell(Optional<Long> bytes) {
        return cell(isForPeople() ? bytes.map(SizeText::binary) : bytes);
    }

    private Object cell(Optional<?> value) {
        if (value.isPresent()) {
            return value.get();
        }
        // Text in a numeric field misleads scripts: for jq, any text is greater than any number.
        return kvsh.formatName().startsWith("json") ? JsonNull.INSTANCE : NO_VALUE;
    }

    /// The warnings of `status` if the metrics do not cover quotas, as after a downgrade of all
    /// members. Empty if there are no quotas, or if the user cannot read them.
    static List<String> enforcementWarnings(Connection connection) {
        try {
            if (connection.read(true, caller -> QuotaDefinitions.anyExist(KeySpace.of(caller)))) {
                return connection.atMembers(ClusterQuotas::read).warnings();
            }
            return List.of();
        } catch (KvException | CommandFailure _) {
            return List.of();
        }
    }
}
