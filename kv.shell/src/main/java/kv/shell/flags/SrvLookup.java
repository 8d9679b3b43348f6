package kv.shell.flags;

import java.util.List;
import kv.net.dns.LookupFailure;
import kv.net.dns.Resolver;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;

/// Looks up SRV records (RFC 2782) with the resolvers of the system. Stateless.
final class SrvLookup {

    private SrvLookup() {
    }

    /// Returns `HOST:PORT` for each record of `_SERVICE._tcp.DOMAIN`, the preferred ones first.
    ///
    /// @throws CommandFailure if no name server responds
    static List<String> addresses(String name) {
        String[] parts = name.substring(1).split("\\._tcp\\.", 2);
        try {
            return Resolver.SYSTEM.services(parts[0], parts[1]).stream()
                    .map(target -> target.host() + ":" + target.port()).toList();
        } catch (LookupFailure e) {
            if (e.isAbsent()) {
                return List.of();
            }
            throw new CommandFailure(
                    ExitCode.ERROR, e.getMessage() + "; --endpoints needs no SRV record");
        }
    }
}
