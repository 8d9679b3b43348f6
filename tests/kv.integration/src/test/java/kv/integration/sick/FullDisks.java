package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.integration.program.SmallDisk;

/// The disks of the faulty members have little free space, while about 6 MB are written.
final class FullDisks implements GrayFailure {

    private static final String SIZE = "1g";

    private final Map<ProcessMember, SmallDisk> disks = new LinkedHashMap<>();
    private final long freeKb;

    FullDisks(long freeKb) {
        this.freeKb = freeKb;
    }

    @Override
    public void prepare(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (ProcessMember member : sick) {
            var disk = new SmallDisk(member.directory(), SIZE);
            disks.put(member, disk);
            member.with("--data-dir", data(member)).launchedBy(disk::enter);
        }
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (ProcessMember member : sick) {
            disks.get(member).resize(kilobytes(member, "used") + freeKb + "k");
            long free = kilobytes(member, "avail");
            assertTrue(free <= freeKb + 1024, "no effect: " + free + " KB are free");
        }
        assertTrue(LargeWrites.write(cluster.member(2), true) > 0,
                "no effect: nothing was written");
        for (SmallDisk disk : disks.values()) {
            disk.resize(SIZE);
        }
    }

    private long kilobytes(ProcessMember member, String column) throws IOException {
        return Long.parseLong(disks.get(member)
                .enter(ExternalCommand.of("df", "-k", "--output=" + column))
                .succeed(data(member).resolve("member/wal")).lines().toList().getLast().strip());
    }

    private static Path data(ProcessMember member) {
        return member.directory().resolve("data");
    }

    @Override
    public void close() {
        disks.values().forEach(SmallDisk::close);
    }
}
