package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// This build and the previous release read each other's events, from the file and from a member.
@Tag("long")
@Tag("released")
class EventsOfReleasesIT {

    @Test
    void eachStartsOnTheFileOfTheOther(@TempDir Path folder) throws IOException {
        List<LinkedImage> images =
                List.of(LinkedImage.released(), LinkedImage.BUILT, LinkedImage.released());
        Path data = folder.resolve("data");
        Path events = data.resolve("member/events.log");
        try (ProcessMember member = ProcessMember.kvd(data).with("--backup-url",
                Files.createDirectory(folder.resolve("backup")).toUri())) {
            for (int run = 0; run < images.size(); run++) {
                member.switchProgram(ServerProgram.kvd(images.get(run)));
                member.start();
                Await.until("the backup's event is stored",
                        () -> Files.readString(events).contains("-written"));
                for (LinkedImage client : images.subList(0, 2)) {
                    String told =
                            client.kvsh().succeed("--endpoints", member.clientUrl(), "events");
                    assertEquals(run + 1, told.split("after an orderly stop").length, told);
                    assertTrue(told.contains("has recorded no earlier start"), told);
                }
                member.stop();
                // A kind that neither release knows.
                Files.writeString(events,
                        Files.readString(events).replace("backup-written", "invented-written"));
            }
        }
    }
}
