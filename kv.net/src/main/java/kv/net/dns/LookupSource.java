package kv.net.dns;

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
    /// because Java caches its answers. Any source but `files` implies DNS, because sources such as
    /// `resolve` also answer from DNS.
    static List<LookupSource> parseOrder(List<List<String>> lines) {
        Set<LookupSource> sources = new LinkedHashSet<>();
        boolean others = false;
        for (List<String> line : lines) {
            String[] entry = String.join(" ", line).split(" ?:", 2);
            if (entry.length == 2 && entry[0].equals("hosts")) {
                for (String name : entry[1].replaceAll("\\[[^]]*]", " ").strip().split(" +")) {
                    sources.add(name.equals("files") ? FILES : DNS);
                    others |= !name.equals("files") && !name.equals("dns");
                }
            }
        }
        if (others) {
            sources.add(SYSTEM);
        }
        return sources.isEmpty() ? List.of(FILES, DNS) : List.copyOf(sources);
    }
}
