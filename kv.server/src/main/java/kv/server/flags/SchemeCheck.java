package kv.server.flags;

import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import kv.member.config.ClusterConfig;
import kv.member.config.RefusedStart;
import kv.net.Url;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.table.FlagType;
import kv.server.flags.text.BadValue;
import kv.server.flags.text.UrlText;

/// Refuses URLs whose scheme neither etcd nor a plugin knows, with etcd's texts. This is the last
/// check, because the other flags say which plugins there are.
///
/// @param isPluginScheme whether a plugin has a scheme; not asked about the schemes of etcd
record SchemeCheck(Predicate<String> isPluginScheme) {

    private static final String ADVICE =
            "correct the URL, or install a transport plugin that has its scheme";

    /// Checks the flags that are lists of URLs.
    ///
    /// @param onCommandLine the flags that were set on the command line, not by variable or file
    void checkFlags(FlagValues values, Set<String> onCommandLine) {
        for (String name : values.names()) {
            Flag flag = FlagTable.find(name).orElseThrow();
            if (flag.type() != FlagType.URLS) {
                continue;
            }
            try {
                check(values.urls(name));
            } catch (BadValue e) {
                String invalid = "invalid value \"" + values.text(name) + "\" for ";
                if (onCommandLine.contains(name)) {
                    throw new BadCommandLine(invalid + "flag -" + name + ": " + e.getMessage());
                }
                throw (values.fromFile()
                        ? RefusedStart.because("unexpected error setting up " + name,
                                e.getMessage())
                        : RefusedStart.because(BadValue.REFUSAL,
                                invalid + flag.variable() + ": " + e.getMessage())).advise(ADVICE);
            }
        }
    }

    /// Checks the peer URLs of a new cluster.
    void checkInitialCluster(ClusterConfig cluster) {
        try {
            cluster.initial().values().forEach(this::check);
            check(cluster.advertisePeer());
        } catch (BadValue e) {
            throw RefusedStart.because("discovery failed",
                    "error setting up initial cluster: " + e.getMessage()).advise(ADVICE);
        }
    }

    private void check(List<URI> urls) {
        for (URI url : urls) {
            if (!Url.of(url).hasEtcdScheme() && !isPluginScheme.test(url.getScheme())) {
                throw UrlText.unknownScheme(url);
            }
        }
    }
}
