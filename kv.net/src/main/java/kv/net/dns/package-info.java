/// Looks up addresses, names and SRV records. [Resolver] is the entry; it reads the system's
/// files and asks the name servers itself, because Java's resolver gives one name for an address,
/// has no SRV records, caches for the whole JVM, and does not say why a look-up has failed.
///
/// Members, proxies, kvsh and the console share these rules:
///
/// - The sources are `/etc/hosts` and the name servers of `/etc/resolv.conf`, in the order of
///   `/etc/nsswitch.conf`. A changed file takes effect at once.
/// - Of `resolv.conf` it reads `nameserver`, `search`, `domain`, and the options `ndots`,
///   `timeout`, `attempts`, `rotate`, `use-vc` and `single-request`. A name with a final dot is not
///   completed, and names may contain `_`.
/// - There is no cache: each new connection looks its host up again.
/// - All addresses of a name are tried, those of IPv4 first. A member gives each a head start of
///   300 ms.
/// - The C library is asked last if `nsswitch.conf` names other sources, or `resolv.conf` no
///   server. On macOS it is asked before DNS. Java caches its answers for 30 seconds, and gives one
///   name for an address.
package kv.net.dns;
