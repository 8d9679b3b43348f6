package kv.integration.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.Await;
import kv.harness.Image;
import kv.harness.Member;
import kv.harness.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// This build and the previous release read each other's events, from the file and from a member.
@Tag("long")
@Tag("released")
class EventsOfReleasesIT {

    @Test
    void eachStartsOnTheFileOfTheOther(@TempDir Path folder) throws IOException {
        List<Image> images = List.of(Image.released(), Image.BUILT, Image.released());
        Path data = folder.resolve("data");
        try (Member member = Member.kvd(data).with("--backup-url",
                Files.createDirectory(folder.resolve("backup")).toUri())) {
            for (int run = 0; run < images.size(); run++) {
                member.become(Program.kvd(images.get(run)));
                member.start();
                if (run == 1) {
                    Await.until("a kind is stored that 0.5.0 lacks", () -> Files
                            .readString(data.resolve("member/events.log")).contains("-written"));
                }
                for (Image client : images.subList(0, 2)) {
                    String told =
                            client.kvsh().succeed("--endpoints", member.clientUrl(), "events");
                    assertEquals(run + 1, told.split("after an orderly stop").length, told);
                    assertTrue(told.contains("has recorded no earlier start"), told);
                }
                member.stop();
            }
        }
    }
}
