package kv.member.call.traffic;

import com.google.protobuf.ByteString;
import kv.api.report.ClientsReport;
import kv.member.log.KeyText;

/// The traffic totals of one user, address or prefix. Mutable, so that its table can reuse it.
final class TrafficTally {
    private static final int BYTES_PER_LOAD = 1 << 10;

    long nameHash;
    /// The load, minus what the table has subtracted when it evicted lighter tallies.
    long weight;
    private long requestCount;
    private long receivedBytes;
    private long sentBytes;
    private long busyNs;
    private long errorCount;
    private String user;
    private String peer;
    /// The key prefix; null in the tables of users and addresses.
    private byte[] prefix;
    private int prefixBytes;

    /// Overwrites the totals with an amount that is to be added to tables. Its load is one for each
    /// request, plus one for each KiB, rounded up.
    void set(long count, long received, long sent, long tookNs, boolean failed) {
        requestCount = count;
        receivedBytes = received;
        sentBytes = sent;
        busyNs = tookNs;
        errorCount = failed ? 1 : 0;
        weight = count + Math.ceilDiv(received + sent, BYTES_PER_LOAD);
    }

    /// Resets the totals, to reuse this tally for another user, address or prefix.
    void resetFor(long newId) {
        nameHash = newId;
        set(0, 0, 0, 0, false);
    }

    void setPrefix(TrafficSource source) {
        if (prefix == null) {
            prefix = new byte[TrafficSource.MAX_PREFIX_BYTES];
        }
        prefixBytes = source.prefixBytes();
        for (int at = 0; at < prefixBytes; at++) {
            prefix[at] = source.key().byteAt(at);
        }
    }

    void add(TrafficTally amount, TrafficSource latest) {
        weight += amount.weight;
        requestCount += amount.requestCount;
        receivedBytes += amount.receivedBytes;
        sentBytes += amount.sentBytes;
        busyNs += amount.busyNs;
        errorCount += amount.errorCount;
        user = latest.user();
        peer = latest.peer();
    }

    /// The load: the number of requests plus the KiB received and sent.
    double load() {
        return requestCount + (double) (receivedBytes + sentBytes) / BYTES_PER_LOAD;
    }

    /// The source of the latest request.
    TrafficSource source() {
        return new TrafficSource(user, peer, prefix == null
                ? ByteString.EMPTY : ByteString.copyFrom(prefix, 0, prefixBytes), prefixBytes);
    }

    ClientsReport.Row report() {
        return new ClientsReport.Row(user, TrafficSource.host(peer),
                prefix == null ? null : KeyText.of(source().key()),
                requestCount, receivedBytes, sentBytes, busyNs, errorCount);
    }
}
