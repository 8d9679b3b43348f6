/// Looks up addresses, names and SRV records. [Resolver] is the entry; it reads the system's files
/// and asks the name servers itself, because Java's resolver gives one name for an address, has no
/// SRV records, caches for the whole JVM, and does not say why a look-up has failed.
package kv.net.dns;
