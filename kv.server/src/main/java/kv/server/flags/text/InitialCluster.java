package kv.server.flags.text;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import kv.member.config.RefusedStart;

/// Parses `--initial-cluster`: `name=url`, separated by commas. A member with several URLs appears
/// several times.
public final class InitialCluster {

    private InitialCluster() {
    }

    /// Returns the URLs of each member by its name. Each list is sorted.
    ///
    /// @throws RefusedStart if a URL is invalid
    public static SortedMap<String, List<URI>> parse(String text) {
        SortedMap<String, List<URI>> members = new TreeMap<>();
        for (String item : text.split(",")) {
            if (!item.isBlank()) {
                add(members, item.strip());
            }
        }
        members.replaceAll((name, urls) -> urls.stream()
                .sorted(Comparator.comparing(URI::toString)).toList());
        return members;
    }

    private static void add(SortedMap<String, List<URI>> members, String item) {
        int equals = item.indexOf('=');
        String name = equals < 0 ? item : item.substring(0, equals);
        try {
            URI url = UrlText.one(equals < 0 ? "" : item.substring(equals + 1));
            members.computeIfAbsent(name, unused -> new ArrayList<>()).add(url);
        } catch (BadValue e) {
            throw RefusedStart.because("discovery failed",
                    "error setting up initial cluster: " + e.getMessage())
                    .advise("--initial-cluster must be name=url, separated by commas");
        }
    }
}
