package kv.member.service.maintenance;

import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.apply.EngineLoop;
import kv.member.service.ReadLane;
import kv.member.service.ServiceContext;
import kv.store.mvcc.MvccStore;

/// Releases unused disk space. Any thread.
///
/// @param apply the loop that accepts compactions
/// @param store the store that executes compactions
/// @param engine defragments the storage engine
public record Defragmentation(
        ServiceContext context, ApplyLoop apply, MvccStore store, EngineLoop engine) {

    /// Runs the defragmentation. First waits for all compactions that were accepted before the
    /// call, so that their disk space is released too.
    void run(CallContext call, Reply<DefragmentResponse> reply) {
        Runnable done = () -> call.loop().execute(
                () -> reply.complete(DefragmentResponse.getDefaultInstance()));
        apply.run(() -> store.compactions().thenRun(() -> engine.defragment(
                task -> context.pool().run(ReadLane.UPKEEP, task, reply::fail), done)));
    }
}
