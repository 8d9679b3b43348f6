package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kv.api.spi.plugin.Setting;
import kv.api.text.GoDuration;
import kv.api.text.SizeText;
import kv.client.history.RevisionOrTime;
import kv.client.history.TimeSpan;
import kv.client.quota.QuotaDefinitions;
import kv.daemon.backup.RestoreGoalOptions;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.server.flags.table.FlagTable;
import kv.shell.command.history.MomentArguments;
import kv.shell.flags.LeaseTime;
import kv.shell.flags.MessageSize;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Feeds the times, durations and sizes that kvd prints to each parser of their kind.
class PrintedFormsIT {

    private static final Instant TIME = Instant.parse("2026-01-31T09:30:07Z");

    /// Evaluates an array with the functions of the console's script.
    private static List<String> console(String zone, String array) throws IOException {
        String script = Files.readString(Path.of(System.getProperty("kvd.root"),
                "kv.admin/src/main/resources/kv/admin/frame/format.js"));
        return ExternalCommand.of(ExternalProgram.require("node", "nodejs")).withEnv("TZ", zone)
                .withInput(script + "console.log(" + array + ".join('\\n'))")
                .succeed("--input-type=module").lines().toList();
    }

    private static Object flag(String name, String text) {
        return FlagTable.find(name).orElseThrow().parse(text);
    }

    private static Instant restoreTime(String text) {
        return Instant.parse(CommandLine.populateCommand(new RestoreGoalOptions(), "--to-time",
                text).flags(Instant.MAX).getLast());
    }

    /// Reads a moment as the console does, and checks that kvsh finds it with and without quotes.
    private static Instant moment(String text, String zone) {
        var expected = new MomentArguments(List.of("k"), List.of("@" + text));
        assertEquals(expected, MomentArguments.afterKey(List.of("k", "@" + text)));
        assertEquals(expected, MomentArguments.afterKey(List.of(("k @" + text).split(" "))));
        return ((RevisionOrTime.Time) RevisionOrTime.parse(text, ZoneId.of(zone)).orElseThrow())
                .fromNow().apply(TIME);
    }

    @ParameterizedTest
    @ValueSource(longs = {7, 1010, 28_672, 95_000_000, 1_610_612_736})
    void sizes(long bytes) throws IOException {
        assertEquals(List.of(SizeText.brief(bytes)), console("UTC", "[bytes(" + bytes + ")]"));
        for (String text :
                List.of(SizeText.of(bytes), SizeText.binary(bytes), SizeText.brief(bytes))) {
            for (Object read : List.of(QuotaDefinitions.parseSize(text),
                    new MessageSize().convert(text), flag("quota-backend-bytes", text))) {
                assertEquals(bytes, ((Number) read).doubleValue(), bytes * 0.02, text);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {250, 2000, 300_000, 10_800_000, 259_200_000})
    void durations(long ms) throws IOException {
        Duration time = Duration.ofMillis(ms);
        List<String> texts = new ArrayList<>(console("UTC",
                "[millis(%d), %<d < 1000 ? [] : duration(%<d / 1000)].flat()".formatted(ms)));
        texts.addAll(List.of(GoDuration.format(time), GoDuration.inOneUnit(time.toNanos())));
        for (String text : texts) {
            assertEquals(TIME.minus(time), moment(text, "UTC"), text);
            assertEquals(Math.ceilDiv(ms, 1000), new LeaseTime().convert(text), text);
            assertEquals(time, Setting.duration("age", "").parser().apply(text), text);
            assertEquals(time.toNanos(), flag("backup-retention", text), text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "America/Chicago", "Asia/Kolkata"})
    void times(String zone) throws IOException {
        List<String> shown = console(zone, "[moment('%s'), zonedMoment('%<s')]".formatted(TIME));
        for (String text : List.of(TIME.toString(), shown.getLast())) {
            assertEquals(TIME, moment(text, "Asia/Tokyo"), text);
            assertEquals(TIME, restoreTime(text), text);
        }
        for (String text : List.of(shown.getFirst(),
                new TimeSpan(Optional.of(TIME), TIME).inWords(ZoneId.of(zone)))) {
            assertEquals(TIME, moment(text, zone), text);
            String refusal = assertThrows(RuntimeException.class, () -> restoreTime(text))
                    .getMessage();
            assertEquals(moment(text, ZoneId.systemDefault().getId()),
                    restoreTime(refusal.replaceFirst(".* write ", "")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "console"})
    void timesOfTheServersLog(String format) throws IOException {
        // A refused start is the quickest way to a line of the log.
        String log = LinkedImage.BUILT.kvd().withEnv("TZ", "Asia/Kolkata")
                .run("--log-format", format, "--memory-limit=1").output();
        String text = Pattern.compile("[0-9-]{10}T[^\"\\s]+").matcher(log).results().findFirst()
                .orElseThrow(() -> new AssertionError(log)).group();
        Instant time = Instant.parse(text.replace("+0530", "+05:30"));
        assertEquals(time, moment(text, "UTC"));
        assertEquals(time.toEpochMilli(), restoreTime(text).toEpochMilli());
    }
}
