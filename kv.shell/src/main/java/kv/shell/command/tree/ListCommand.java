package kv.shell.command.tree;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.access.ReadableKeys;
import kv.client.keys.KeySpace;
import kv.client.keys.Level;
import kv.client.keys.Levels;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.render.GoText;
import kv.shell.report.Counted;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `ls [FOLDER]`, which lists the keys and folders in a folder.
@Command(name = "ls", description = "Lists the keys and folders in a folder.",
        footer = "Example: ls -l /registry/")
public final class ListCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "[FOLDER] [@WHEN]")
    private List<String> arguments = List.of();

    @Option(names = {"-l", "--long"},
            description = "with the number of keys in folders, and the revision of keys")
    private boolean detailed;

    @Mixin
    private LevelOptions options = new LevelOptions();

    /// @param kvsh the shared flags, connection and streams
    public ListCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        arguments = options.names(kvsh, arguments);
        if (arguments.size() > 1) {
            throw Invocation.badArguments("ls needs at most one folder");
        }
        String typed = arguments.isEmpty() ? "" : arguments.getFirst();
        ByteString folder = TypedBytes.of(options.prefix(kvsh, typed));
        try (ConnectedKeys keys = options.keys(kvsh);
                ListingStream listing = new ListingStream(kvsh.format(), kvsh.out(),
                        "name", "key", "folder", "keys", "mod_revision", "version")) {
            ReadableKeys readable = new ReadableKeys(keys, kvsh.connection()::readable);
            Levels levels = options.levels(readable, folder);
            if (!levels.hasNext() && !folder.isEmpty()) {
                Level key = key(keys, TypedBytes.of(kvsh.place().key(typed)));
                print(listing, key.name(), key, 1);
            }
            while (levels.hasNext()) {
                Level level = levels.next();
                ByteString name = level.name().substring(folder.size());
                print(listing, name.isEmpty() ? level.name() : name, level, levels.countLatest());
            }
            LevelOptions.noteNarrowing(kvsh, readable);
        }
        return 0;
    }

    /// Finds the key that the user has typed instead of a folder.
    private Level key(KeySpace keys, ByteString key) {
        List<KeyValue> found = keys.range(RangeRequest.newBuilder().setKey(key)
                .setKeysOnly(true).setRevision(options.revision()).build()).getKvsList();
        if (found.isEmpty()) {
            throw new CommandFailure(ExitCode.ERROR,
                    "there is no key or folder " + GoText.quoted(key));
        }
        return new Level(key, false, found.getFirst());
    }

    private void print(ListingStream listing, ByteString name, Level level, long keys) {
        long revision = level.folder() ? 0 : level.first().getModRevision();
        String size = level.folder() ? Counted.keys(keys) : "rev " + revision;
        listing.add((detailed ? String.format("%14s  ", size) : "") + KeyText.of(name), name,
                level.name(), level.folder(), keys, revision,
                level.folder() ? 0 : level.first().getVersion());
    }
}
