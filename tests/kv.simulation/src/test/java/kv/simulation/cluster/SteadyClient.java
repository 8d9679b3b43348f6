package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.KvService;
import kv.simulation.world.World;

/// A client of one member that expects service whatever happens to the others. It overwrites its
/// key ten times a second without waiting for responses, compacts, and holds a lease. No write may
/// fail and the lease must not end, unless `allowFailures` was called.
final class SteadyClient {

    static final int VALUE_BYTES = 1_000;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int STEPS_PER_UPKEEP = 10;
    private static final int TTL_SECONDS = 6;

    private final Cluster cluster;
    private final World world;
    private final Machine machine;
    private final long machineLife;
    private final Caller caller;
    private long stepCount;
    private long leaseId;
    private long revision;
    private long lastAckNs;
    private long maxLatencyNs;
    private boolean failuresAllowed;

    /// Starts the client, which runs until its machine crashes or restarts.
    SteadyClient(Cluster cluster, Machine machine) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.machine = machine;
        this.machineLife = machine.life();
        this.caller = new Caller(cluster);
        this.lastAckNs = world.timeline().nowNs();
        var grant = LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
        caller.call(machine,
                (services, call, reply) ->
                        LeaseClient.leases(services).leaseGrant(call, grant, reply),
                new Caller.Outcome<>((LeaseGrantResponse granted) -> leaseId = granted.getID(),
                        this::onFailure));
        world.timeline().after(world.random().nextLong(STEP_NS), this::step);
    }

    /// Allows the client's calls to fail from now on, because the member that it uses is faulty.
    void allowFailures() {
        failuresAllowed = true;
    }

    /// Whether the client's member is healthy, and has not restarted since the client began.
    boolean expectsService() {
        return !failuresAllowed && machine.up() && machine.life() == machineLife;
    }

    Machine machine() {
        return machine;
    }

    /// The time since the last acknowledged write.
    long silenceNs() {
        return world.timeline().nowNs() - lastAckNs;
    }

    /// The longest time that an acknowledged write has taken.
    long maxLatencyNs() {
        return maxLatencyNs;
    }

    private void step() {
        if (machine.life() != machineLife) {
            return;
        }
        put();
        if (++stepCount % STEPS_PER_UPKEEP == 0) {
            compact();
            renew();
        }
        world.timeline().after(STEP_NS, this::step);
    }

    private void put() {
        ByteString key = ByteString.copyFromUtf8("steady" + machine.number());
        ByteString value = ByteString.copyFromUtf8(
                machine.number() + "." + machineLife + "." + stepCount + "-".repeat(VALUE_BYTES));
        long floor = cluster.checkers().clients().newest();
        long sentNs = world.timeline().nowNs();
        PutRequest put = PutRequest.newBuilder().setKey(key).setValue(value).build();
        caller.call(machine, (services, call, reply) ->
                services.find(KvService.class).orElseThrow().put(call, put, reply),
                new Caller.Outcome<>((PutResponse answer) -> {
                    revision = answer.getHeader().getRevision();
                    cluster.checkers().clients().wrote(key, value, revision, floor);
                    lastAckNs = world.timeline().nowNs();
                    maxLatencyNs = Math.max(maxLatencyNs, lastAckNs - sentNs);
                }, this::onFailure));
    }

    private void compact() {
        var request = CompactionRequest.newBuilder().setRevision(Math.max(1, revision)).build();
        caller.call(machine, (services, call, reply) ->
                services.find(KvService.class).orElseThrow().compact(call, request, reply),
                Caller.Outcome.of((CompactionResponse answer) -> { }, () -> { }));
    }

    private void renew() {
        if (leaseId != 0) {
            LeaseClient.renew(cluster, machine, leaseId, answer -> world.invariants().require(
                    answer.getTTL() > 0 || !expectsService(), "leases are kept",
                    () -> "a client of m" + machine.number() + " loses its lease"));
        }
    }

    private void onFailure(KvException refusal) {
        world.invariants().require(!expectsService(), "no write fails at a healthy member",
                () -> "m" + machine.number() + " says: " + refusal.getMessage());
    }
}
