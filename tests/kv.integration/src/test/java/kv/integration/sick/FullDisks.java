package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.harness.Cluster;
import kv.harness.Command;
import kv.harness.Member;
import kv.integration.program.SmallDisk;

/// The disks of the faulty members have little free space, while about 6 MB are written.
final class FullDisks implements Sickness {

    private static final String SIZE = "1g";

    private final Map<Member, SmallDisk> disks = new LinkedHashMap<>();
    private final long freeKb;

    FullDisks(long freeKb) {
        this.freeKb = freeKb;
    }

    @Override
    public void prepare(Cluster cluster, List<Member> sick) throws IOException {
        for (Member member : sick) {
            var disk = new SmallDisk(member.directory(), SIZE);
            disks.put(member, disk);
            member.with("--data-dir", data(member)).launchedBy(disk::enter);
        }
    }

    @Override
    public void afflict(Cluster cluster, List<Member> sick) throws IOException {
        for (Member member : sick) {
            disks.get(member).resize(kilobytes(member, "used") + freeKb + "k");
            long free = kilobytes(member, "avail");
            assertTrue(free <= freeKb + 1024, "no effect: " + free + " KB are free");
        }
        assertTrue(Ballast.write(cluster.member(2), true) > 0, "no effect: nothing was written");
        for (SmallDisk disk : disks.values()) {
            disk.resize(SIZE);
        }
    }

    private long kilobytes(Member member, String column) throws IOException {
        return Long.parseLong(disks.get(member).enter(Command.of("df", "-k", "--output=" + column))
                .succeed(data(member).resolve("member/wal")).lines().toList().getLast().strip());
    }

    private static Path data(Member member) {
        return member.directory().resolve("data");
    }

    @Override
    public void close() {
        disks.values().forEach(SmallDisk::close);
    }
}
