package kv.member.cluster.dns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/// Looks up SRV records. Uses the resolvers of the system, or those in the system property
/// `java.naming.provider.url`, such as `dns://127.0.0.1:5353`. Stateless; a call blocks for a few
/// seconds if no resolver responds.
public final class ServiceRecords {

    private static final String TYPE = "SRV";
    private static final String FACTORY = "com.sun.jndi.dns.DnsContextFactory";
    private static final String FIRST_TIMEOUT_MS = "1000";
    private static final String ATTEMPTS = "3";

    private ServiceRecords() {
    }

    /// The content of an SRV record.
    ///
    /// @param host the host name without the final dot
    /// @param port the port of the service
    /// @param priority hosts with the lowest number are used first
    /// @param weight share of the clients, relative to other hosts with the same priority
    public record Target(String host, int port, int priority, int weight) {

        static Target parse(String text) {
            String[] parts = text.trim().split("\\s+");
            String host = parts[3].endsWith(".")
                    ? parts[3].substring(0, parts[3].length() - 1) : parts[3];
            return new Target(host, Integer.parseInt(parts[2]), Integer.parseInt(parts[0]),
                    Integer.parseInt(parts[1]));
        }
    }

    /// Finds the records of `_SERVICE._tcp.DOMAIN`, sorted by ascending priority.
    ///
    /// @throws LookupFailure if there are no records, or no resolver responds
    public static List<Target> find(String service, String domain) {
        String name = "_" + service + "._tcp." + domain;
        Hashtable<String, String> settings = new Hashtable<>();
        settings.put(Context.INITIAL_CONTEXT_FACTORY, FACTORY);
        settings.put("com.sun.jndi.dns.timeout.initial", FIRST_TIMEOUT_MS);
        settings.put("com.sun.jndi.dns.timeout.retries", ATTEMPTS);
        try {
            var resolver = new InitialDirContext(settings);
            try {
                return targets(name, resolver.getAttributes(name, new String[] {TYPE}).get(TYPE));
            } finally {
                resolver.close();
            }
        } catch (NameNotFoundException e) {
            throw LookupFailure.absent(name);
        } catch (NamingException e) {
            throw LookupFailure.unanswered(name, String.valueOf(e.getMessage()));
        }
    }

    private static List<Target> targets(String name, Attribute records) throws NamingException {
        if (records == null || records.size() == 0) {
            throw LookupFailure.absent(name);
        }
        List<Target> targets = new ArrayList<>();
        NamingEnumeration<?> all = records.getAll();
        while (all.hasMore()) {
            targets.add(Target.parse(String.valueOf(all.next())));
        }
        targets.sort(Comparator.comparingInt(Target::priority));
        return List.copyOf(targets);
    }
}
