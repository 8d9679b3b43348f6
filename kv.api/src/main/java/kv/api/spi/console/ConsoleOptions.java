package kv.api.spi.console;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import kv.api.spi.client.ClientSession;

/// What the browser console shows, and to whom.
///
/// @param address address to listen on; port 0 selects a free port. With `https`, `tls` is set
/// @param session the cluster to show; the caller closes it
/// @param metrics returns the member's current metrics in Prometheus' text format; may throw
/// @param showsKeys whether everybody who can connect to `address` may read keys while the cluster
///     has no users: its client port accepts connections without a certificate too
/// @param tls creates the server side of each TLS connection; empty for `http`
/// @param environment name of the environment on every page, and after a colon its colour, such as
///     `production:red`; may be empty
/// @param readOnly whether the console refuses all changes
/// @param maskedKeys patterns of keys whose values are hidden until a user reveals one; `*` matches
///     any text
/// @param own what the member itself knows; [OwnMember#UNKNOWN] for a console elsewhere
public record ConsoleOptions(
        URI address,
        ClientSession session,
        Supplier<String> metrics,
        boolean showsKeys,
        Optional<Supplier<SSLEngine>> tls,
        String environment,
        boolean readOnly,
        List<String> maskedKeys,
        OwnMember own) {

    /// The colours that an environment can have.
    public static final List<String> COLORS =
            List.of("red", "orange", "yellow", "green", "blue", "purple", "grey");

    /// Options of a console without TLS on a loopback address.
    public static ConsoleOptions local(
            URI address, ClientSession session, Supplier<String> metrics, boolean showsKeys) {
        return new ConsoleOptions(address, session, metrics, showsKeys, Optional.empty(), "", false,
                List.of(), OwnMember.UNKNOWN);
    }
}
