package kv.daemon.process;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kv.member.log.Log;
import kv.net.IpAddresses;
import kv.net.Url;

/// Waits until this machine has the IP addresses to listen on, which may be assigned late in a
/// boot. It does not check ports, so it never waits for another server to stop. Stateless.
public final class AddressWait {

    /// The environment variable that, if `true`, makes the server wait for missing addresses.
    /// Otherwise the server refuses to start, as etcd does.
    public static final String VARIABLE = "KVD_AWAIT_ADDRESSES";

    private static final Log LOG = Log.of(AddressWait.class);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private AddressWait() {
    }

    /// Returns when all addresses in these URLs are assigned. Names are not looked up.
    public static void await(List<URI> urls) {
        for (URI url : urls) {
            Optional<InetAddress> address = Optional.of(Url.of(url)).filter(Url::isTcp)
                    .flatMap(tcp -> IpAddresses.parse(tcp.host()));
            if (address.filter(AddressWait::isMissing).isPresent()) {
                LOG.warn("waiting until this machine has the address", "url", url);
                while (isMissing(address.get())) {
                    LockSupport.parkNanos(RETRY_NS);
                }
            }
        }
    }

    private static boolean isMissing(InetAddress address) {
        try (var trial = new Socket()) {
            trial.bind(new InetSocketAddress(address, 0));
            return false;
        } catch (IOException e) {
            return e instanceof BindException; // the start reports any other failure
        }
    }
}
