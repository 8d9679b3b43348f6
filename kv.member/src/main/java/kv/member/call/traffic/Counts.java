package kv.member.call.traffic;

import kv.api.report.ClientsReport;

/// Traffic totals by user, by address and by key prefix. Not thread-safe.
public final class Counts {
    private final HeavyHitters users = new HeavyHitters(false);
    private final HeavyHitters addresses = new HeavyHitters(false);
    private final HeavyHitters prefixes = new HeavyHitters(true);
    private final Tally amount = new Tally();

    /// Adds watchers to a user and an address.
    void addToClient(Source source, long count) {
        amount.set(count, 0, 0, 0, false);
        users.add(source.userId(), amount, source);
        addresses.add(source.addressId(), amount, source);
    }

    /// Adds watchers to a prefix.
    void addToPrefix(Source source, long count) {
        amount.set(count, 0, 0, 0, false);
        prefixes.add(source.prefixId(), amount, source);
    }

    void add(Source source, long count, long receivedBytes, long sentBytes, long busyNs,
            boolean failed) {
        amount.set(count, receivedBytes, sentBytes, busyNs, failed);
        users.add(source.userId(), amount, source);
        addresses.add(source.addressId(), amount, source);
        if (source.prefixBytes() > 0) {
            prefixes.add(source.prefixId(), amount, source);
        }
    }

    /// Adds the totals of another instance, and their error bounds.
    void addAll(Counts other) {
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
        return addresses.tallies().mapToDouble(Tally::load).sum();
    }

    double loadOfHeaviestAddress() {
        return addresses.tallies().mapToDouble(Tally::load).max().orElse(0);
    }

    /// The highest load of any user. Callers without a login do not count as a user.
    double loadOfHeaviestUser() {
        return users.tallies().filter(tally -> !tally.source().user().isEmpty())
                .mapToDouble(Tally::load).max().orElse(0);
    }

    ClientsReport.Tables report() {
        return new ClientsReport.Tables(users.report(), addresses.report(), prefixes.report());
    }
}
