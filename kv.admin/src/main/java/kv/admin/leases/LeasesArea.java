package kv.admin.leases;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kv.admin.cluster.Rights;
import kv.admin.cluster.SearchTime;
import kv.admin.frame.Area;
import kv.admin.frame.Blob;
import kv.admin.frame.Call;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.TypedNumbers;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.service.LeaseService;
import kv.client.leases.LeaseReader;
import kv.client.leases.LeaseSearch;
import kv.client.leases.LeaseView;
import kv.client.leases.LockKeys;
import kv.client.safety.GraveAction;

/// The page `leases`. Stateless.
public final class LeasesArea {

    /// Maximum number of leases on the page.
    private static final int MOST = 200;
    private static final int MOST_KEYS = 200;
    private static final int SAMPLE = 5;
    private static final int MAX_KEY_BYTES = 500;
    private static final String ID = "The lease's id in hexadecimal.";

    /// A part of the leases.
    ///
    /// @param total the number of all leases that the user may see
    /// @param complete whether no other lease matches
    /// @param narrowed whether only the leases of the keys that the user may read were searched
    record Leases(int total, List<Lease> leases, boolean complete, boolean narrowed) {
    }

    /// One lease.
    ///
    /// @param granted seconds that a renewal gives it
    /// @param remaining seconds until it expires
    /// @param refusal the reason if the user may not read all its keys
    /// @param keys the number of its keys
    /// @param key one of them; with a search, one that matches
    /// @param lock the name of a lock or election in whose queue it has a key
    record Lease(String id, long granted, long remaining, Optional<String> refusal,
            Optional<Integer> keys, Optional<Blob> key, Optional<Blob> lock) {
    }

    /// The first keys of a lease.
    record Keys(int total, List<Blob> keys) {
    }

    /// A new lease.
    record Granted(String id, long seconds) {
    }

    /// A revoked lease.
    record Revoked(String id) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("leases", "Leases",
                Call.read("leases", "Lists the first leases, with the time that they have left.")
                        .takes("digits", Type.STRING, "What their ids must contain.")
                        .takes("text", Type.STRING, "What the id or a key must contain.")
                        .returns(Leases.class, LeasesArea::list),
                Call.read("leases/keys", "Lists the keys that are deleted with a lease.")
                        .needs("id", Type.STRING, ID)
                        .returns(Keys.class, LeasesArea::keys),
                Call.change("leases/grant", "Creates a lease.")
                        .needs("seconds", Type.AMOUNT, "The time until it expires. A text can have"
                                + " a unit, as in 15 min.")
                        .returns(Granted.class, LeasesArea::grant),
                Call.change("leases/revoke", "Ends a lease and deletes its keys.")
                        .needs("id", Type.STRING, ID)
                        .confirmedBy(LeasesArea::confirmRevocation)
                        .returns(Revoked.class, LeasesArea::revoke));
    }

    private static Leases list(Visit visit) {
        String text = visit.values().text("text");
        LeaseSearch.Result found =
                new LeaseSearch(visit.cluster(), () -> Rights.readable(visit), SearchTime.start())
                        .find(visit.values().text("digits"), text, MOST);
        return new Leases(found.total(),
                found.leases().stream().map(lease -> lease(lease, text)).toList(),
                found.complete(), found.narrowed());
    }

    private static Lease lease(LeaseView lease, String text) {
        Comparator<ByteString> matchesFirst = Comparator
                .comparing((ByteString key) -> !key.toStringUtf8().contains(text))
                .thenComparing(ByteString.unsignedLexicographicalComparator());
        return new Lease(lease.hexId(), lease.grantedSeconds(), lease.remainingSeconds(),
                lease.refusal(),
                Optional.of(lease.keys().size()).filter(unused -> lease.refusal().isEmpty()),
                lease.keys().stream().min(matchesFirst).map(key -> Blob.of(key, MAX_KEY_BYTES)),
                lease.keys().stream().flatMap(key -> LockKeys.nameOf(key, lease.id()).stream())
                        .findFirst().map(name -> Blob.of(name, MAX_KEY_BYTES)));
    }

    private static long id(Visit visit) {
        return TypedNumbers.leaseId(visit.values().text("id"));
    }

    private static LeaseView read(Visit visit) {
        LeaseView lease = new LeaseReader(visit.cluster()).lease(id(visit));
        if (lease.expired()) {
            throw new Refusal(404, "There is no lease " + lease.hexId() + " any more.");
        }
        lease.refusal().ifPresent(reason -> {
            throw new Refusal(403,
                    "Your user may not read all keys of this lease (" + reason + ").");
        });
        return lease;
    }

    private static Keys keys(Visit visit) {
        LeaseView lease = read(visit);
        return new Keys(lease.keys().size(), lease.keys().stream().limit(MOST_KEYS)
                .map(key -> Blob.of(key, MAX_KEY_BYTES)).toList());
    }

    private static Granted grant(Visit visit) {
        long seconds = TypedNumbers.seconds(visit.values().text("seconds"));
        LeaseGrantResponse lease = visit.ask(LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setTTL(seconds).build());
        return new Granted(Long.toHexString(lease.getID()), lease.getTTL());
    }

    private static Confirmation confirmRevocation(Visit visit) {
        LeaseView lease = read(visit);
        int keys = lease.keys().size();
        return new Confirmation(keys == 0 ? "Revoke the lease? It has no keys."
                : GraveAction.REVOKE_LEASE.question(keys == 1 ? "its key" : keys + " keys"),
                keys == 0 ? "" : Integer.toString(keys),
                lease.keys().stream().limit(SAMPLE)
                        .map(key -> Blob.of(key, MAX_KEY_BYTES).text().orElse("(not text)"))
                        .toList());
    }

    private static Revoked revoke(Visit visit) {
        long id = id(visit);
        visit.ask(LeaseService.class, LeaseService::leaseRevoke,
                LeaseRevokeRequest.newBuilder().setID(id).build());
        return new Revoked(Long.toHexString(id));
    }
}
