package kv.daemon.manual;

import kv.client.manual.MarkdownText;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;

/// Writes the manual's page with all flags of the server, in Markdown.
final class FlagsPage {

    private static final String INTRODUCTION = """
            # Flags of the server

            This page lists the flags of `kvd` with their defaults. It is generated from the \
            source of `kvd --help`.
            Each flag has an environment variable, such as `ETCD_DATA_DIR` for `--data-dir`.
            [Configuration](../configuration.md) describes the configuration file, sizes and \
            durations.

            The flags in [kvd](#kvd), [Joining a Cluster](#joining-a-cluster) and \
            [Continuous Backup](#continuous-backup), and the audit flags, exist only in kvd.
            [Flags and metrics of etcd](etcd-table.md) compares etcd's flags with kvd's.
            """;

    private FlagsPage() {
    }

    static String text() {
        var page = new StringBuilder(INTRODUCTION);
        FlagTable.GROUPS.forEach((heading, flags) -> {
            page.append("\n## ").append(heading)
                    .append("\n\n| Flag | Default | Meaning |\n|---|---|---|\n");
            flags.forEach(flag -> page.append(row(flag)));
        });
        return page.toString();
    }

    private static String row(Flag flag) {
        return "| `--%s` | %s | %s |\n".formatted(flag.name(), MarkdownText.code(flag.standard()),
                MarkdownText.of(flag.description()));
    }
}
