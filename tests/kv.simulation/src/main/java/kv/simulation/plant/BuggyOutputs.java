package kv.simulation.plant;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.TermProposal;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.Proposal;
import kv.raft.model.Ready;
import kv.simulation.checker.ForwardingOutputs;
import kv.transport.peer.TermProposalResult;

/// Wraps the outputs of the Raft core with planted bugs. Each wrapper is for one start of a member.
final class BuggyOutputs {

    private BuggyOutputs() {
    }

    /// Creates a wrapper that stores the hard state without the vote.
    static RaftOutputs forgetsVotes(RaftOutputs real) {
        return new ForwardingOutputs(real) {
            @Override
            public void write(Ready.Persist write) {
                HardState state = write.hardState();
                super.write(new Ready.Persist(write.sequence(), write.change(),
                        new HardState(state.term(), 0, state.commit()), write.snapshot(),
                        write.entries(), write.messages()));
            }
        };
    }

    /// Creates a wrapper that sends messages immediately, although they must wait until a log write
    /// is durable.
    static RaftOutputs sendsBeforeSync(RaftOutputs real) {
        return new ForwardingOutputs(real) {
            @Override
            public void write(Ready.Persist write) {
                if (!write.messages().isEmpty()) {
                    super.send(write.messages());
                }
                super.write(write);
            }
        };
    }

    /// Creates a wrapper that changes each message before it is sent.
    static RaftOutputs replaces(RaftOutputs real, UnaryOperator<Message> other) {
        return new ForwardingOutputs(real) {
            @Override
            public void send(List<Message> messages) {
                super.send(messages.stream().map(other).toList());
            }
        };
    }

    /// Creates a wrapper that sends forwarded proposals to the leader twice.
    static RaftOutputs forwardsTwice(RaftOutputs real) {
        return new ForwardingOutputs(real) {
            @Override
            public void send(List<Message> messages) {
                List<Message> all = new ArrayList<>(messages);
                messages.stream().filter(Message.Propose.class::isInstance).forEach(all::add);
                super.send(all);
            }

            @Override
            public TermProposalResult forward(TermProposal proposal) {
                super.forward(proposal);
                return super.forward(proposal);
            }
        };
    }

    /// Creates a wrapper that forwards proposals without their term, although they are repeated.
    static RaftOutputs forgetsTerms(RaftOutputs real) {
        return new ForwardingOutputs(real) {
            @Override
            public TermProposalResult forward(TermProposal proposal) {
                super.send(List.of(new Message.Propose(proposal.to(), proposal.from(),
                        proposal.commands().stream().map(Proposal::normal).toList())));
                return TermProposalResult.TAKEN;
            }
        };
    }

    /// Creates a wrapper that skips the first put after a start.
    static RaftOutputs skipsOne(RaftOutputs real) {
        return changesOne(real, entry -> null);
    }

    /// Creates a wrapper that changes the value of the first put after a start.
    static RaftOutputs appliesWrongValue(RaftOutputs real) {
        return changesOne(real, entry -> {
            try {
                InternalRaftRequest command =
                        ((CommandPayload) entry.payload()).request().toBuilder().build();
                return new Entry(entry.term(), entry.index(), entry.kind(),
                        CommandPayload.of(command.toBuilder().setPut(command.getPut().toBuilder()
                                .setValue(ByteString.copyFromUtf8("flipped"))).build()));
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        });
    }

    private static boolean isPut(Entry entry) {
        try {
            return entry.payload() instanceof CommandPayload command
                    && !entry.kind().changesMembership() && command.request().hasPut()
                    && command.request().getPut().getLease() == 0;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    private static RaftOutputs changesOne(RaftOutputs real, UnaryOperator<Entry> change) {
        return new ForwardingOutputs(real) {
            private boolean changed;

            @Override
            public void apply(List<Entry> committed) {
                List<Entry> given = new ArrayList<>();
                for (Entry entry : committed) {
                    boolean now = !changed && isPut(entry);
                    changed |= now;
                    Entry applied = now ? change.apply(entry) : entry;
                    if (applied != null) {
                        given.add(applied);
                    }
                }
                super.apply(given);
            }
        };
    }
}
