package kv.bench.year;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.mvccpb.Event;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.bench.contest.ServerProcess;

/// What the clients do. Every key, lease, watcher, user and role has a new name, and ends soon.
/// The names ascend, so that a storage engine never overwrites what an old name has left.
final class YearLoad {

    private static final int SYNCS_PER_TENANT = 3;
    private static final int JOB_TTL_SECONDS = 600;
    private static final int ABANDONED_TTL_SECONDS = 2;
    /// More than a member with a backup keeps of its log, so that the log has its final size.
    private static final int FULL_LOG_MEGABYTES = 600;
    private static final int DAILY_LOG_MEGABYTES = 2;

    private final YearCluster cluster;
    private final LiveFolders data;
    private final EventCounts counts;
    private final MemberClient admin;
    private final Accounts accounts;
    private final SerialWriter writer;
    private WatchStream lastingStream;
    private long syncCount;

    YearLoad(YearCluster cluster, LiveFolders data, EventCounts counts) {
        this.cluster = cluster;
        this.data = data;
        this.counts = counts;
        admin = cluster.admin();
        accounts = new Accounts(admin);
        writer = new SerialWriter(admin);
    }

    /// Turns authentication on, and brings the data and the log to their final sizes.
    void prepare() throws InterruptedException {
        accounts.enableAuthentication();
        lastingStream = admin.openWatchStream();
        for (int folder = 0; folder < LiveFolders.FOLDER_COUNT; folder++) {
            writer.write(data.nextChange());
        }
        writer.fillLog(FULL_LOG_MEGABYTES);
    }

    void runDay(int syncs) throws InterruptedException {
        writer.fillLog(DAILY_LOG_MEGABYTES);
        for (int sync = 0; sync < syncs; sync++) {
            String name = HexFormat.of().toHexDigits(syncCount++);
            runJob(ByteString.copyFromUtf8("/job-" + name + "/lock"));
            if (syncCount % SYNCS_PER_TENANT == 0) {
                runTenant("tenant-" + name);
            }
            compactAndSync(writer.write(data.nextChange()));
        }
    }

    /// Grants a lease that nobody renews or revokes.
    void abandonLease() throws InterruptedException {
        grantLease(ABANDONED_TTL_SECONDS);
    }

    /// Holds a key with a short lease, as a lock does, while a watcher waits for its deletion.
    private void runJob(ByteString key) throws InterruptedException {
        lastingStream.createWatcher(key);
        long leaseId = grantLease(JOB_TTL_SECONDS);
        admin.ask(KvService.class, KvService::put,
                PutRequest.newBuilder().setKey(key).setLease(leaseId).build());
        admin.change(LeaseService.class, LeaseService::leaseRevoke,
                LeaseRevokeRequest.newBuilder().setID(leaseId).build(), ErrorCode.LEASE_NOT_FOUND);
        lastingStream.awaitEvent(Event.EventType.DELETE);
        lastingStream.cancelWatcher();
        counts.add(EventCounts.Kind.JOB, 1);
    }

    private long grantLease(int ttlSeconds) throws InterruptedException {
        return admin.ask(LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build()).getID();
    }

    /// Has a new user connect, log in and write. The user disconnects with an open watcher.
    private void runTenant(String name) throws InterruptedException {
        ByteString key = ByteString.copyFromUtf8("/" + name + "/state");
        accounts.addTenant(name, key);
        List<ServerProcess> members = cluster.steadyMembers();
        ServerProcess member = members.get((int) (syncCount / SYNCS_PER_TENANT % members.size()));
        try (MemberClient tenant = cluster.connect(member)) {
            tenant.logIn(name, Accounts.PASSWORD);
            WatchStream stream = tenant.openWatchStream();
            stream.createWatcher(key);
            tenant.ask(KvService.class, KvService::put,
                    PutRequest.newBuilder().setKey(key).build());
            stream.awaitEvent(Event.EventType.PUT);
            tenant.ask(KvService.class, KvService::deleteRange,
                    DeleteRangeRequest.newBuilder().setKey(key).build());
        }
        accounts.deleteTenant(name);
        counts.add(EventCounts.Kind.TENANT, 1);
    }

    /// A member syncs its storage engine at the end of each compaction.
    private void compactAndSync(long revision) throws InterruptedException {
        admin.change(KvService.class, KvService::compact,
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build(),
                ErrorCode.COMPACTED);
        counts.add(EventCounts.Kind.COMPACTION, 1);
        counts.add(EventCounts.Kind.SYNC, 1);
    }
}
