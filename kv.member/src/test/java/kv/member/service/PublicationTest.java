package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.consensus.command.WriteAdmission;
import kv.member.consensus.command.WritePriority;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class PublicationTest {

    private static final int LIMIT_BYTES = 1_000;

    /// A clock that records scheduled tasks instead of running them.
    private static final class Later implements Clock {

        private final List<Runnable> tasks = new ArrayList<>();

        @Override
        public long nowNs() {
            return 0;
        }

        @Override
        public long unixMs() {
            return 0;
        }

        @Override
        public void after(long delayMs, Runnable task) {
            tasks.add(task);
        }
    }

    /// The second attempt runs on kvd-raft, where an exception would stop the member.
    @Test
    void triesAgainLaterWhenTheMemberIsOverloaded() {
        Later clock = new Later();
        WriteAdmission budget = new WriteAdmission(LIMIT_BYTES);
        List<PendingProposal> proposed = new ArrayList<>();
        Proposer proposer = new Proposer(new RequestIds(1, 1), new ProposalRegistry(budget),
                proposed::add, clock, CallerIdentifier.UNKNOWN,
                new Proposer.Limits(() -> 0, () -> 0, LIMIT_BYTES, 1, ProposalCheck.NONE));
        ServiceContext context = new ServiceContext(proposer, CallerIdentifier.UNKNOWN,
                null, null, null, null, new Headers(1, 1, null));
        budget.reserve(WritePriority.MEMBER, LIMIT_BYTES);
        new Publication(context, null, clock, "a", List.of()).begin(new CompletableFuture<>());
        assertEquals(0, proposed.size());
        budget.release(LIMIT_BYTES);
        clock.tasks.removeFirst().run();
        assertEquals(1, proposed.size());
    }
}
