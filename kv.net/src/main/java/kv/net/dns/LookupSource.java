package kv.net.dns;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Where names and addresses are looked up.
enum LookupSource {
    /// The hosts file.
    FILES,
    /// The name servers of `resolv.conf`.
    DNS,
    /// The C library, for sources that only it knows, such as mDNS or LDAP.
    SYSTEM;

    /// The order of lookup sources on macOS and Windows, whose resolver settings are not all in
    /// files.
    static final List<LookupSource> ORDER_WITHOUT_NSSWITCH = List.of(FILES, SYSTEM, DNS);

    /// Parses the order of lookup sources from `/etc/nsswitch.conf`. The C library comes last,
    /// because Java caches its answers. As in Go, an unknown source such as `resolve` stands for
    /// DNS only if the line lacks `dns`.
    static List<LookupSource> parseOrder(List<List<String>> lines) {
        List<String> names = new ArrayList<>();
        for (List<String> line : lines) {
            String[] entry = String.join(" ", line).split(" ?:", 2);
            if (entry.length == 2 && entry[0].equals("hosts")) {
                names.addAll(List.of(entry[1].replaceAll("\\[[^]]*]", " ").strip().split(" +")));
            }
        }
        Set<LookupSource> sources = new LinkedHashSet<>();
        for (String name : names) {
            if (name.equals("files")) {
                sources.add(FILES);
            } else if (name.equals("dns") || !names.contains("dns")) {
                sources.add(DNS);
            }
        }
        if (!Set.of("files", "dns").containsAll(names)) {
            sources.add(SYSTEM);
        }
        return sources.isEmpty() ? List.of(FILES, DNS) : List.copyOf(sources);
    }
}
