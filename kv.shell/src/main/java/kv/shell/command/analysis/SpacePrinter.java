package kv.shell.command.analysis;

import kv.api.text.SizeText;
import kv.client.usage.FolderSpaceUsage;
import kv.client.usage.FolderSpaceUsage.Folder;
import kv.shell.command.access.Invocation;
import kv.shell.report.KeyText;
import kv.shell.report.ListingStream;

/// Prints the bytes of current values and of history for each folder, and how to free that space.
record SpacePrinter(Invocation kvsh) {

    private static final String LINE_FORMAT = "%8s %8s %10s  %s";

    void print(FolderSpaceUsage space) {
        try (ListingStream listing = new ListingStream(
                kvsh.format(), kvsh.out(), "prefix", "keys", "bytes", "history_bytes")) {
            if (listing.simple()) {
                kvsh.out().println(
                        String.format(LINE_FORMAT, "values", "history", "keys", "folder"));
            }
            space.folders().forEach(folder -> print(folder, listing));
            print(space.total(), listing);
            if (listing.simple() && space.total().valueBytes() + space.total().historyBytes() > 0) {
                explain(space);
            }
        }
        if (space.hasMoreFolders()) {
            kvsh.err().println("There are too many folders: some are only part of the sums. Name a"
                    + " longer prefix.");
        }
    }

    private static void print(Folder folder, ListingStream listing) {
        listing.add(String.format(LINE_FORMAT, SizeText.brief(folder.valueBytes()),
                SizeText.brief(folder.historyBytes()), folder.keyCount(),
                folder.name().isEmpty() ? "(all)" : KeyText.of(folder.name())),
                folder.name(), folder.keyCount(), folder.valueBytes(), folder.historyBytes());
    }

    private void explain(FolderSpaceUsage space) {
        if (!space.longestHistories().isEmpty()) {
            kvsh.out().println("\nKeys with the most history:");
        }
        space.longestHistories().forEach(key -> kvsh.out().println(String.format(
                LINE_FORMAT, "", SizeText.brief(key.changes()), "", KeyText.of(key.name()))));
        kvsh.out().println(space.isMostlyHistory()
                ? "\nMost of it is history. reclaim removes it, and with it every undo;"
                        + " compact @1h keeps the last hour."
                : "\nMost of it is current values. bigkeys finds the largest; their space is free"
                        + " after del and reclaim.");
    }
}
