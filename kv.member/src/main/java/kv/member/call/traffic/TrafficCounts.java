package kv.member.call.traffic;

import kv.api.report.ClientsReport;

/// Traffic totals by user, by address and by key prefix. Not thread-safe.
public final class TrafficCounts {
    private final HeavyHitters users = new HeavyHitters(false);
    private final HeavyHitters addresses = new HeavyHitters(false);
    private final HeavyHitters prefixes = new HeavyHitters(true);
    private final TrafficTally scratchTally = new TrafficTally();

    /// Adds watchers to a user and an address.
    void addToClient(TrafficSource source, long count) {
        scratchTally.set(count, 0, 0, 0, false);
        users.add(source.userHash(), scratchTally, source);
        addresses.add(source.addressHash(), scratchTally, source);
    }

    /// Adds watchers to a prefix.
    void addToPrefix(TrafficSource source, long count) {
        scratchTally.set(count, 0, 0, 0, false);
        prefixes.add(source.prefixHash(), scratchTally, source);
    }

    void add(TrafficSource source, long count, long receivedBytes, long sentBytes, long busyNs,
            boolean failed) {
        scratchTally.set(count, receivedBytes, sentBytes, busyNs, failed);
        users.add(source.userHash(), scratchTally, source);
        addresses.add(source.addressHash(), scratchTally, source);
        if (source.prefixBytes() > 0) {
            prefixes.add(source.prefixHash(), scratchTally, source);
        }
    }

    /// Adds the totals of another instance, and their error bounds.
    void addAll(TrafficCounts other) {
        users.addAll(other.users);
        addresses.addAll(other.addresses);
        prefixes.addAll(other.prefixes);
    }

    void clear() {
        users.clear();
        addresses.clear();
        prefixes.clear();
    }

    double load() {
        return addresses.tallies().mapToDouble(TrafficTally::load).sum();
    }

    double loadOfHeaviestAddress() {
        return addresses.tallies().mapToDouble(TrafficTally::load).max().orElse(0);
    }

    /// The highest load of any user. Callers without a login do not count as a user.
    double loadOfHeaviestUser() {
        return users.tallies().filter(tally -> !tally.source().user().isEmpty())
                .mapToDouble(TrafficTally::load).max().orElse(0);
    }

    ClientsReport.Tables report() {
        return new ClientsReport.Tables(users.report(), addresses.report(), prefixes.report());
    }
}
