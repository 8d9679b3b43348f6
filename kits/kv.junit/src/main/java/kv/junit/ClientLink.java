package kv.junit;

import java.net.URI;
import java.util.List;

/// The network between one client and the members, which a test can break. Other clients and the
/// members themselves are not affected. Any thread.
///
/// ```java
/// ClientLink link = cluster.newLink();
/// Client client = Client.builder().endpoints(link.clientUrls()).build();
/// link.stall();
/// ```
public final class ClientLink implements AutoCloseable {

    private final List<Relay> relays;

    private ClientLink(List<Relay> relays) {
        this.relays = relays;
    }

    /// Creates a link to any servers on 127.0.0.1. For a [KvdCluster], [KvdCluster#newLink()] also
    /// closes the link.
    public static ClientLink to(List<URI> serverUrls) {
        serverUrls.forEach(Relay::checkTarget);
        return new ClientLink(serverUrls.stream().map(Relay::new).toList());
    }

    /// The addresses to give the client, one for each member.
    public List<URI> clientUrls() {
        return relays.stream().map(Relay::url).toList();
    }

    /// Closes the client's connections, and each new one, until [#heal()]. What a stall has held
    /// back is lost.
    public void cut() {
        relays.forEach(Relay::cut);
    }

    /// Holds back all bytes in both directions until [#heal()], while the connections stay open. To
    /// the cluster, the client looks like a paused process, and its requests arrive late.
    public void stall() {
        relays.forEach(Relay::stall);
    }

    /// Stalls only the connections to one member.
    ///
    /// @param serverUrl the member's own address, such as [KvdMember#clientUrl()]
    public void stall(URI serverUrl) {
        relays.stream().filter(relay -> relay.target().equals(serverUrl)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the link leads to "
                        + relays.stream().map(Relay::target).toList() + ", not to " + serverUrl))
                .stall();
    }

    /// Ends a cut or a stall, and delivers what was held back.
    public void heal() {
        relays.forEach(Relay::heal);
    }

    /// Closes the connections and the ports.
    @Override
    public void close() {
        relays.forEach(Relay::close);
    }
}
