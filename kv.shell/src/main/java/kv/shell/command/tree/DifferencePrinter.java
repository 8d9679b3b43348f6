package kv.shell.command.tree;

import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.diff.Difference;
import kv.client.diff.ValueText;
import kv.shell.command.access.Invocation;
import kv.shell.line.TypedBytes;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;

/// Prints differences in the form of `diff -ru`.
final class DifferencePrinter implements Consumer<Difference>, AutoCloseable {

    private static final int CONTEXT = 3;

    private final ListingStream listing;
    private final boolean namesOnly;
    private final String from;
    private final String to;
    private long count;

    /// @param namesOnly whether to print only which keys differ
    /// @param from the title of the first key or folder
    /// @param to the title of the second one
    DifferencePrinter(Invocation kvsh, boolean namesOnly, String from, String to) {
        listing = new ListingStream(kvsh.format(), kvsh.out(),
                "name", "change", "from_revision", "to_revision", "diff");
        this.namesOnly = namesOnly;
        this.from = from;
        this.to = to;
    }

    @Override
    public void accept(Difference difference) {
        count++;
        KeyValue first = difference.from();
        KeyValue second = difference.to();
        String lines = namesOnly ? "" : lines(first, second);
        listing.add(text(difference, lines),
                difference.name().isEmpty() ? TypedBytes.of(from) : difference.name(),
                difference.added() ? "added" : difference.removed() ? "removed" : "changed",
                first.getModRevision(), second.getModRevision(), lines);
    }

    /// The number of differences.
    long count() {
        return count;
    }

    private String text(Difference difference, String lines) {
        String name = KeyText.of(difference.name());
        if (difference.added() || difference.removed()) {
            return "Only in " + (difference.added() ? to : from)
                    + (name.isEmpty() ? "" : ": " + name);
        }
        return namesOnly ? "Different: " + (name.isEmpty() ? from : name)
                : "--- " + title(from, difference.from(), name)
                        + "\n+++ " + title(to, difference.to(), name) + "\n" + lines;
    }

    private static String title(String side, KeyValue pair, String name) {
        return (name.isEmpty() ? side : KeyText.of(pair.getKey()))
                + (pair.getModRevision() == 0 ? "" : "\trevision " + pair.getModRevision());
    }

    private static String lines(KeyValue from, KeyValue to) {
        return ValueText.compare(from.getValue(), to.getValue(), CONTEXT).stream()
                .flatMap(hunk -> Stream.concat(
                        Stream.of(hunk.title()), hunk.lines().stream().map(Object::toString)))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        listing.close();
    }
}
