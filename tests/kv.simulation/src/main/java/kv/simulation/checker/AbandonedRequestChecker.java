package kv.simulation.checker;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.TermProposal;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.Message;
import kv.raft.model.Payload;
import kv.raft.model.Ready;
import kv.simulation.world.World;
import kv.transport.peer.TermProposalResult;

/// Checks that no member proposes a request that its client has cancelled, or whose deadline has
/// passed.
///
/// A request is recognized by a mark in its bytes. It is first seen in the turn in which it enters
/// the Raft core of the member that has received it: as an entry, or as a message to the leader.
public final class AbandonedRequestChecker {

    private static final Pattern MARK = Pattern.compile("impatient[0-9]+x");
    private static final int SEARCHED_BYTES = 256;

    private final World world;
    /// For each request mark that has not reached Raft yet, whether its client has given up.
    private final Map<String, BooleanSupplier> unseenMarks = new HashMap<>();
    private long markCount;

    /// Creates the checker of one run.
    public AbandonedRequestChecker(World world) {
        this.world = world;
    }

    /// Creates a unique mark, which the request must contain near its beginning. The mark is a
    /// valid host name.
    public String newMark(BooleanSupplier givenUp) {
        String mark = "impatient" + ++markCount + "x";
        unseenMarks.put(mark, givenUp);
        return mark;
    }

    /// Wraps the outputs of a member's Raft core.
    RaftOutputs outputs(int machine, RaftOutputs real) {
        return new ForwardingOutputs(real) {
            @Override
            public void write(Ready.Persist write) {
                write.entries().forEach(entry -> checkPayload(machine, entry.payload()));
                checkForwarded(machine, write.messages());
                super.write(write);
            }

            @Override
            public void send(List<Message> messages) {
                checkForwarded(machine, messages);
                super.send(messages);
            }

            @Override
            public TermProposalResult forward(TermProposal proposal) {
                proposal.commands().forEach(command -> checkPayload(machine, command));
                return super.forward(proposal);
            }
        };
    }

    private void checkForwarded(int machine, List<Message> messages) {
        for (Message message : messages) {
            if (message instanceof Message.Propose propose) {
                propose.proposals().forEach(proposal -> checkPayload(machine, proposal.payload()));
            }
        }
    }

    private void checkPayload(int machine, Payload payload) {
        if (unseenMarks.isEmpty() || !(payload instanceof CommandPayload command)) {
            return;
        }
        Matcher mark = MARK.matcher(new String(command.bytes(), 0,
                Math.min(command.sizeBytes(), SEARCHED_BYTES), StandardCharsets.ISO_8859_1));
        BooleanSupplier givenUp = mark.find() ? unseenMarks.remove(mark.group()) : null;
        world.invariants().require(givenUp == null || !givenUp.getAsBoolean(),
                "what is given up is not proposed",
                () -> "m" + machine + " proposes " + mark.group());
    }
}
