package kv.simulation.member;

import static kv.simulation.member.LockQueueFixture.text;
import static kv.simulation.member.PermissionModel.LETTERS;

import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.ProclaimRequest;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.simulation.member.PermissionModel.Keys;

/// Makes random requests, each with the verdict of a [PermissionModel].
///
/// @param leased the keys that are attached to [#LEASE], the only lease
record JudgedRequests(RandomGenerator random, PermissionModel user, List<Keys> leased) {

    static final long LEASE = 1;
    /// Follows a letter in the name of an election that has a leader.
    static final String ELECTED = "/elected";

    /// The methods whose permission depends on keys.
    enum Kind {
        RANGE("etcdserverpb.KV/Range", JudgedRequests::range),
        RANGE_STREAM("etcdserverpb.KV/RangeStream", JudgedRequests::range),
        PUT("etcdserverpb.KV/Put", JudgedRequests::put),
        DELETE("etcdserverpb.KV/DeleteRange", JudgedRequests::delete),
        TXN("etcdserverpb.KV/Txn", JudgedRequests::txn),
        WATCH("etcdserverpb.Watch/Watch", JudgedRequests::watch),
        RENEW("etcdserverpb.Lease/LeaseKeepAlive", JudgedRequests::renew),
        REVOKE("etcdserverpb.Lease/LeaseRevoke", JudgedRequests::revoke),
        TIME_TO_LIVE("etcdserverpb.Lease/LeaseTimeToLive", JudgedRequests::timeToLive),
        LEASES("etcdserverpb.Lease/LeaseLeases", JudgedRequests::leases),
        LOCK("v3lockpb.Lock/Lock", JudgedRequests::lock),
        UNLOCK("v3lockpb.Lock/Unlock", JudgedRequests::unlock),
        CAMPAIGN("v3electionpb.Election/Campaign", JudgedRequests::campaign),
        LEADER("v3electionpb.Election/Leader", JudgedRequests::leader),
        OBSERVE("v3electionpb.Election/Observe", JudgedRequests::leader),
        PROCLAIM("v3electionpb.Election/Proclaim", JudgedRequests::proclaim),
        RESIGN("v3electionpb.Election/Resign", JudgedRequests::resign);

        final String method;
        final Function<JudgedRequests, Judged<?>> maker;

        Kind(String method, Function<JudgedRequests, Judged<?>> maker) {
            this.method = method;
            this.maker = maker;
        }
    }

    record Judged<B extends MessageLite.Builder>(B request, boolean allowed) {

        <O extends MessageLite.Builder> Judged<O> in(Function<B, O> outer) {
            return new Judged<>(outer.apply(request), allowed);
        }
    }

    static String letter(RandomGenerator random) {
        return LETTERS.get(random.nextInt(LETTERS.size()));
    }

    /// A single key, a range, or all keys from one on.
    static Keys keys(RandomGenerator random) {
        int first = random.nextInt(LETTERS.size());
        int end = random.nextInt(first, LETTERS.size() + 1);
        return end == first ? Keys.only(LETTERS.get(first)) : new Keys(LETTERS.get(first),
                end == LETTERS.size() ? PermissionModel.NO_END : LETTERS.get(end));
    }

    private boolean mayUseLease() {
        return leased.stream().allMatch(user::mayWrite);
    }

    private boolean mayReadLease() {
        return leased.stream().allMatch(user::mayRead);
    }

    private boolean mayReadAndWrite(Keys keys) {
        return user.mayRead(keys) && user.mayWrite(keys);
    }

    private Judged<RangeRequest.Builder> range() {
        Keys keys = keys(random);
        return new Judged<>(RangeRequest.newBuilder().setKey(text(keys.first()))
                .setRangeEnd(text(keys.end())).setSerializable(random.nextBoolean())
                .setCountOnly(random.nextBoolean()), user.mayRead(keys));
    }

    private Judged<PutRequest.Builder> put() {
        Keys key = Keys.only(letter(random));
        boolean previous = random.nextBoolean();
        boolean attaches = random.nextBoolean();
        return new Judged<>(PutRequest.newBuilder().setKey(text(key.first())).setPrevKv(previous)
                .setLease(attaches ? LEASE : 0),
                (previous ? mayReadAndWrite(key) : user.mayWrite(key))
                        && (!attaches || mayUseLease()));
    }

    private Judged<DeleteRangeRequest.Builder> delete() {
        Keys keys = keys(random);
        boolean previous = random.nextBoolean();
        return new Judged<>(DeleteRangeRequest.newBuilder().setKey(text(keys.first()))
                .setRangeEnd(text(keys.end())).setPrevKv(previous),
                previous ? mayReadAndWrite(keys) : user.mayWrite(keys));
    }

    /// Every part counts, also in the branch that is not taken.
    private Judged<TxnRequest.Builder> txn() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        boolean allowed = true;
        while (random.nextInt(3) == 0) {
            Keys keys = keys(random);
            txn.addCompare(
                    Compare.newBuilder().setKey(text(keys.first())).setRangeEnd(text(keys.end())));
            allowed &= user.mayRead(keys);
        }
        if (random.nextBoolean()) {
            allowed &= operation().in(part -> txn.addSuccess(part)).allowed();
        }
        if (random.nextBoolean()) {
            allowed &= operation().in(part -> txn.addFailure(part)).allowed();
        }
        while (random.nextInt(5) == 0) {
            allowed &= range().in(
                    read -> txn.addSuccess(RequestOp.newBuilder().setRequestRange(read))).allowed();
        }
        return new Judged<>(txn, allowed);
    }

    private Judged<RequestOp.Builder> operation() {
        RequestOp.Builder operation = RequestOp.newBuilder();
        return switch (random.nextInt(4)) {
            case 0 -> range().in(operation::setRequestRange);
            case 1 -> put().in(operation::setRequestPut);
            case 2 -> delete().in(operation::setRequestDeleteRange);
            default -> txn().in(operation::setRequestTxn);
        };
    }

    private Judged<?> watch() {
        return range().in(range -> WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd()).setStartRevision(random.nextInt(2))));
    }

    private Judged<?> renew() {
        return new Judged<>(LeaseKeepAliveRequest.newBuilder().setID(LEASE), mayUseLease());
    }

    private Judged<?> revoke() {
        return new Judged<>(LeaseRevokeRequest.newBuilder().setID(LEASE), mayUseLease());
    }

    private Judged<?> timeToLive() {
        boolean withKeys = random.nextBoolean();
        return new Judged<>(LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(withKeys),
                !withKeys || mayReadLease());
    }

    private Judged<?> leases() {
        return new Judged<>(LeaseLeasesRequest.newBuilder(), mayReadLease());
    }

    private Judged<LockRequest.Builder> lock() {
        String letter = letter(random);
        return new Judged<>(
                LockRequest.newBuilder().setName(text(letter + "/free")).setLease(LEASE),
                mayReadAndWrite(Keys.under(letter)) && mayUseLease());
    }

    private Judged<?> unlock() {
        Keys key = Keys.under(letter(random));
        return new Judged<>(
                UnlockRequest.newBuilder().setKey(text(key.first())), user.mayWrite(key));
    }

    private Judged<?> campaign() {
        return lock().in(
                lock -> CampaignRequest.newBuilder().setName(lock.getName()).setLease(LEASE));
    }

    private Judged<?> leader() {
        String letter = letter(random);
        return new Judged<>(LeaderRequest.newBuilder().setName(text(letter + ELECTED)),
                user.mayRead(Keys.under(letter)));
    }

    private Judged<?> proclaim() {
        return lock().in(lock -> ProclaimRequest.newBuilder()
                .setLeader(LeaderKey.newBuilder().setKey(lock.getName()).setLease(LEASE)));
    }

    private Judged<?> resign() {
        Keys key = Keys.under(letter(random));
        return new Judged<>(ResignRequest.newBuilder()
                .setLeader(LeaderKey.newBuilder().setKey(text(key.first()))), mayReadAndWrite(key));
    }
}
