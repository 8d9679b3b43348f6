package kv.shell.flags;

import java.util.Collections;
import java.util.Comparator;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;

/// Looks up SRV records (RFC 2782) with the resolvers of the system. Stateless.
final class SrvLookup {

    private SrvLookup() {
    }

    /// Returns `HOST:PORT` for each record of a name, the preferred ones first.
    ///
    /// @throws CommandFailure if no resolver responds
    static List<String> addresses(String name) {
        try {
            // The fields are priority, weight, port and host.
            return records(name).stream().map(record -> record.toString().split(" "))
                    .sorted(Comparator.comparingInt(fields -> Integer.parseInt(fields[0])))
                    .map(fields -> fields[3].replaceFirst("\\.$", "") + ":" + fields[2]).toList();
        } catch (NameNotFoundException e) {
            return List.of();
        } catch (NamingException e) {
            throw new CommandFailure(ExitCode.ERROR,
                    "lookup " + name + ": " + e.getMessage() + "; --endpoints needs no SRV record");
        }
    }

    private static List<?> records(String name) throws NamingException {
        InitialDirContext dns = new InitialDirContext(new Hashtable<>(
                Map.of(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory")));
        try {
            Attribute found = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
            return found == null ? List.of() : Collections.list(found.getAll());
        } finally {
            dns.close();
        }
    }
}
