package kv.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster of kvd or etcd processes. At each start, a member gets the current members as its
/// `--initial-cluster`. One thread changes the cluster; any thread may read its members.
public final class ProcessCluster implements AutoCloseable {

    /// The flag of a member that joins a running cluster.
    public static final String JOINING_FLAG = "--initial-cluster-state=existing";

    private final Path folder;
    private final List<Object> flags;
    private final List<ProcessMember> members = new CopyOnWriteArrayList<>();
    private final List<ProcessMember> removed = new ArrayList<>();

    /// Creates a cluster without members.
    ///
    /// @param folder the folder for the data directory and the log of each member
    /// @param flags the flags for all members
    public ProcessCluster(Path folder, Object... flags) {
        this.folder = folder;
        this.flags = List.of(flags);
    }

    /// Creates a cluster of the kvd members m1, m2 and m3, not yet started.
    public static ProcessCluster ofThree(Path folder, Object... flags) throws IOException {
        return new ProcessCluster(folder, flags).add(3, ServerProgram.KVD);
    }

    /// Adds members whose names continue m1, m2, …, without starting them.
    public ProcessCluster add(int count, ServerProgram program) throws IOException {
        for (int i = 0; i < count; i++) {
            add(program);
        }
        return this;
    }

    /// Adds a member with the next name. The member is not started, and the running members are not
    /// informed.
    public ProcessMember add(ServerProgram program) throws IOException {
        String name = "m" + (members.size() + removed.size() + 1);
        members.add(new ProcessMember(name, program, folder, this::initialCluster).with(flags));
        return members.getLast();
    }

    /// Excludes a member from later starts and checks. The member is not stopped, and the other
    /// members are not informed.
    public void remove(ProcessMember member) {
        members.remove(member);
        removed.add(member);
    }

    /// The value of `--initial-cluster`.
    public String initialCluster() {
        return members.stream().map(ProcessMember::initialClusterEntry)
                .collect(Collectors.joining(","));
    }

    /// The members, in the order in which they were added.
    public List<ProcessMember> members() {
        return List.copyOf(members);
    }

    /// The member with this number in its name, such as m2 for 2.
    public ProcessMember member(int number) {
        return members.stream().filter(member -> member.name().equals("m" + number)).findFirst()
                .orElseThrow();
    }

    /// Starts all members that do not run, and waits until each serves clients. If that fails,
    /// the cluster is closed.
    public ProcessCluster start() throws IOException {
        try {
            for (ProcessMember member : members) {
                if (!member.isRunning()) {
                    member.launch();
                }
            }
            for (ProcessMember member : members) {
                member.awaitReady();
            }
        } catch (IOException e) {
            close();
            throw e;
        }
        return this;
    }

    /// Waits until all members follow the same leader.
    public void awaitLeader() throws IOException {
        for (ProcessMember member : members) {
            member.awaitLeader();
        }
        Await.until("all follow one leader",
                () -> members.stream().mapToLong(ProcessMember::leaderId).distinct().count() == 1);
    }

    /// Waits until a member leads, and returns it.
    public ProcessMember leader() throws IOException {
        List<ProcessMember> leaders = new ArrayList<>();
        Await.until("a member leads", () -> leaders.addAll(
                members.stream().filter(ProcessMember::isLeader).limit(1).toList()));
        return leaders.getFirst();
    }

    /// Fails unless all members have the same data up to the first member's revision, and returns
    /// that revision.
    ///
    /// @param when the stage of the test, for the message
    public long requireEqualData(String when) throws IOException {
        long revision = members.getFirst().revision();
        int hash = members.getFirst().hashKv(revision);
        for (ProcessMember member : members) {
            assertEquals(hash, member.hashKv(revision), member.name() + ", " + when);
        }
        return revision;
    }

    /// The last lines that each member has logged.
    public String logs() {
        return members.stream().filter(member -> member.process() != null)
                .map(member -> member.name() + " logged\n" + member.process().tail())
                .collect(Collectors.joining("\n"));
    }

    /// Kills the members. An orderly stop would wait for a new leader each time.
    @Override
    public void close() {
        Stream.concat(members.stream(), removed.stream()).forEach(member -> {
            member.kill();
            member.close();
        });
    }
}
