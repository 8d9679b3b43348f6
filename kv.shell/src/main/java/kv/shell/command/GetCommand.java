package kv.shell.command;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortOrder;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.KvService;
import kv.shell.command.history.MomentArguments;
import kv.shell.flags.ConsistencyOption;
import kv.shell.render.Format;
import kv.shell.session.StreamedRange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `get KEY [RANGE_END]`, which prints keys and their values.
@Command(name = "get", description = "Reads a key, or all keys from KEY up to, but"
        + " not including, RANGE_END.")
final class GetCommand implements Callable<Integer> {

    private final Kvsh kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY [RANGE_END]")
    private List<String> arguments = List.of();

    @Mixin
    private KeyScope scope = new KeyScope();

    @Mixin
    private Selection selection = new Selection();

    @Option(names = "--keys-only", description = "print only keys")
    private boolean keysOnly;

    @Option(names = "--count-only", description = "print only the number of keys (with -w fields)")
    private boolean countOnly;

    @Option(names = "--print-value-only", arity = "0..1", fallbackValue = "true",
            paramLabel = "true|false", description = "print only values (with -w simple)")
    private boolean valuesAlone;

    @Mixin
    private ConsistencyOption consistency = new ConsistencyOption();

    @Option(names = "--stream", description = "receive a large result in parts")
    private boolean stream;

    @Option(names = "--show-managed-fields",
            description = "keep the managedFields of Kubernetes (with -w decoded)")
    private boolean managedFields;

    /// The flags that filter, limit and sort the result.
    static final class Selection {

        @Option(names = "--limit", paramLabel = "N", description = "maximum number of keys")
        private long limit;

        @Option(names = "--rev", paramLabel = "REVISION", description = "read at this revision")
        private long revision;

        @Option(names = "--order", paramLabel = "ASCEND|DESCEND", defaultValue = "",
                description = "order of the results")
        private String order = "";

        @Option(names = "--sort-by", paramLabel = "CREATE|KEY|MODIFY|VALUE|VERSION",
                defaultValue = "", description = "field to sort by")
        private String target = "";

        @Option(names = "--min-mod-rev", paramLabel = "REVISION",
                description = "modified at this revision or later")
        private long minModRevision;

        @Option(names = "--max-mod-rev", paramLabel = "REVISION",
                description = "modified at this revision or earlier")
        private long maxModRevision;

        @Option(names = "--min-create-rev", paramLabel = "REVISION",
                description = "created at this revision or later")
        private long minCreateRevision;

        @Option(names = "--max-create-rev", paramLabel = "REVISION",
                description = "created at this revision or earlier")
        private long maxCreateRevision;

        private void into(RangeRequest.Builder request) {
            request.setLimit(limit)
                    .setRevision(revision)
                    .setSortOrder(sortOrder())
                    .setSortTarget(sortTarget())
                    .setMinModRevision(minModRevision)
                    .setMaxModRevision(maxModRevision)
                    .setMinCreateRevision(minCreateRevision)
                    .setMaxCreateRevision(maxCreateRevision);
        }

        private SortOrder sortOrder() {
            return switch (order.toUpperCase(Locale.ROOT)) {
                case "ASCEND" -> sortTarget() == SortTarget.KEY ? SortOrder.NONE : SortOrder.ASCEND;
                case "DESCEND" -> SortOrder.DESCEND;
                case "" -> SortOrder.NONE;
                default -> throw Kvsh.badFeature("bad sort order " + order);
            };
        }

        private SortTarget sortTarget() {
            return switch (target.toUpperCase(Locale.ROOT)) {
                case "CREATE" -> SortTarget.CREATE;
                case "KEY", "" -> SortTarget.KEY;
                case "MODIFY" -> SortTarget.MOD;
                case "VALUE" -> SortTarget.VALUE;
                case "VERSION" -> SortTarget.VERSION;
                default -> throw Kvsh.badFeature("bad sort target " + target);
            };
        }
    }

    GetCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        RangeRequest request = request();
        boolean simple = List.of("simple", "decoded").contains(kvsh.formatName());
        boolean forPerson = simple && kvsh.onTerminal();
        if (countOnly && forPerson) {
            kvsh.out().println(read(request).getCount());
            return 0;
        }
        if (countOnly && !kvsh.formatName().equals("fields")) {
            throw Kvsh.badArguments("--count-only is only for `--write-out=fields`");
        }
        if (valuesAlone && !simple) {
            throw Kvsh.badArguments("print-value-only is only for `--write-out=simple`");
        }
        Format format = keysOnly ? kvsh.format(valuesAlone).withoutValues()
                : kvsh.format(valuesAlone);
        format = managedFields ? format.withManagedFields() : format;
        if (stream) {
            format.ranges(StreamedRange.call(kvsh.connection(), request));
            return 0;
        }
        RangeResponse response = read(request);
        format.range(response);
        if (forPerson) {
            new KeyHints(kvsh, request.getRevision()).afterGet(request, response);
        }
        return 0;
    }

    private RangeResponse read(RangeRequest request) {
        return kvsh.connection().call(KvService.class,
                (service, call, reply) -> service.range(call, request, reply));
    }

    /// Handles `get KEY @REVISION`, which is short for `--rev` in the shell. In etcdctl, the second
    /// argument is always the end of a range.
    private void takeRevision() {
        MomentArguments typed = typed();
        typed.warnOfRangeEnd(kvsh, arguments);
        selection.revision = typed.revision(kvsh, selection.revision);
        arguments = typed.names();
    }

    private MomentArguments typed() {
        if (kvsh.streams().source() == Kvsh.Source.COMMAND_LINE) {
            return MomentArguments.of(arguments, arguments.size());
        }
        return arguments.size() > 1 && arguments.getLast().matches("@[1-9][0-9]*")
                ? MomentArguments.of(arguments, 1) : MomentArguments.afterKey(arguments);
    }

    /// Builds the request from arguments and flags.
    RangeRequest request() {
        takeRevision();
        if (arguments.isEmpty()) {
            throw Kvsh.badArguments("get command needs one argument as key and an optional argument"
                    + " as range_end");
        }
        KeyScope.Range range = scope.range(kvsh.place().keys(arguments));
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setKeysOnly(keysOnly)
                .setCountOnly(countOnly)
                .setSerializable(consistency.serializable());
        selection.into(request);
        return request.build();
    }
}
