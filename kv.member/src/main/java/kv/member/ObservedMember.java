package kv.member;

import java.util.concurrent.CompletableFuture;
import kv.api.service.ClientCall;
import kv.member.consensus.LeaderContact;
import kv.member.service.Reads;
import kv.member.timeline.RevisionSampler;
import kv.member.timeline.TimelineFile;

/// Shows a member to the sampler of its revisions. Any thread.
record ObservedMember(OpenedMember member, Reads reads) implements RevisionSampler.Observed {

    RevisionSampler sampler() {
        return new RevisionSampler(this, new TimelineFile(member.world().files(),
                member.config().member().dataDirectory(),
                member.state().recoveredLog().clusterId()), member.world().clock());
    }

    @Override
    public long appliedIndex() {
        return member.state().store().view().appliedIndex();
    }

    @Override
    public long revision() {
        return member.state().store().view().revision();
    }

    @Override
    public LeaderContact.Heard contact() {
        return member.loops().raft().state().contact().latest();
    }

    @Override
    public CompletableFuture<Void> linearizableRead() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        reads.linearizable(
                ClientCall.unlimited(), () -> done.complete(null), done::completeExceptionally);
        return done;
    }
}
