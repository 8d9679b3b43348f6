package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import kv.api.spi.plugin.Setting;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.text.BadValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {

    private static final long SEED = 1;
    private static final String BACKUP = "--backup-url=file:///backup";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"quota-backend-bytes, 8GiB, 8589934592", "quota-backend-bytes, 8gb, 8589934592",
        "quota-backend-bytes, 0x1B, 27", "quota-backend-bytes, 010, 8",
        "max-request-bytes, 4Mi, 4194304", "audit-max-megabytes, 1GiB, 1024",
        "experimental-bootstrap-defrag-threshold-megabytes, 100MB, 100",
        "quota-backend-bytes, 1.5 GiB, 1610612736", "quota-backend-bytes, 2.1 GB, 2100000000",
        "audit-max-megabytes, 1500KiB, 2", "backup-retention, 90 min, 1h30m0s",
        "backup-retention, 30d, 720h0m0s", "verify-files-interval, 1.5d1h, 37h0m0s"})
    void unitsMeanTheSameEverywhere(String name, String text, String plain) throws IOException {
        assertEquals(config(fromFlag(name, plain)), config(fromFlag(name, text)));
        assertEquals(config(fromFlag(name, plain)), config(fromVariable(name, text)));
        assertEquals(config(fromFile(name, plain)), config(fromFile(name, text)));
        assertEquals(name + ": " + plain + "\n",
                FileLines.of(Map.of(name, text)).replace("\"", ""));
    }

    @ParameterizedTest
    @CsvSource({"quota-backend-bytes, 1.5.0GiB, 8GiB", "quota-backend-bytes, 8 Gigs, 8GiB",
        "quota-backend-bytes, 16777216TiB, 8GiB", "max-request-bytes, -1, 4MiB",
        "audit-max-megabytes, 1XB, 100MiB", "backup-retention, 106752d, 30d",
        "backup-retention, 1w, 30d", "auth-token-ttl, 5m, 300"})
    void aRefusalShowsAValidExample(String name, String text, String example) {
        String printed = ((Flags.Request.Print) fromFlag(name, text)).err();
        assertTrue(printed.contains(": parse error\nUse ") && printed.contains(example), printed);
        assertTrue(assertThrows(RefusedStart.class, () -> fromVariable(name, text))
                .nextStep().orElseThrow().endsWith(example));
        assertTrue(assertThrows(RefusedStart.class, () -> fromFile(name, text))
                .reason().endsWith(example));
        assertTrue(fromFlag(name, example) instanceof Flags.Request.Run);
    }

    @ParameterizedTest
    @CsvSource({"election-timeout, 5s, milliseconds", "auth-token-ttl, 30m, seconds",
        "self-signed-cert-validity, 90d, years",
        "auto-compaction-retention, -1h, revisions to keep"})
    void theRefusalOfAPlainNumberNamesItsUnit(String name, String text, String unit) {
        assertTrue(assertThrows(RefusedStart.class, () -> fromVariable(name, text))
                .nextStep().orElseThrow().contains(" " + unit + ", such as"));
    }

    @Test
    void theRefusalOfALogRotationNamesTheUnits() {
        List<String> flags = List.of("--enable-log-rotation", "--log-outputs=kvd.log",
                "--log-rotation-config-json={\"maxsize\":\"100MiB\"}");
        assertTrue(assertThrows(RefusedStart.class, () -> Flags.read(flags, Map.of()))
                .nextStep().orElseThrow().contains("maxsize in megabytes"));
    }

    @Test
    void theRefusalOfAQuotedNumberBlamesTheQuotes() {
        assertTrue(assertThrows(RefusedStart.class, () -> fromFile("quota-backend-bytes", "'1024'"))
                .reason().endsWith("without quotes"));
    }

    @Test
    void durationsOfEtcdRefuseDays() {
        for (String name : List.of("corrupt-check-time", "auto-compaction-retention")) {
            assertTrue(assertThrows(RefusedStart.class, () -> fromVariable(name, "7d"))
                    .nextStep().orElseThrow().contains("without days, such as"));
        }
    }

    @Test
    void durationsOfPluginsTakeDays() {
        assertEquals(Duration.ofDays(2), Setting.duration("age", "").parser().apply("2d"));
    }

    @Test
    void randomTextsKeepTheMeaningThatEtcdsRulesGiveThem() {
        var random = new Random(SEED);
        String[] pieces = "0,0,1,7,8,99999999,0x,0b,_,-,+,., ,B,b,k,m,GiB,T,i,d,h,s".split(",");
        for (int round = 0; round < 5000; round++) {
            var built = new StringBuilder();
            for (int left = random.nextInt(6); left > 0; left--) {
                built.append(pieces[random.nextInt(pieces.length)]);
            }
            String text = built.toString();
            for (String name : List.of("quota-backend-bytes", "audit-max-megabytes",
                    "backup-retention")) {
                Optional<Object> withoutUnits = tryParse(flag(name).type()::parse, text);
                Optional<Object> withUnits = tryParse(flag(name)::parse, text);
                if (withoutUnits.isPresent() || !text.matches(".*([kmGTd]| [Bbhs]).*")) {
                    assertEquals(withoutUnits, withUnits, name + "=" + text);
                }
            }
        }
    }

    @Test
    void randomAmountsAreExactOrRefusedAsTooLarge() {
        var random = new Random(SEED);
        Flag retention = flag("backup-retention");
        for (int round = 0; round < 2000; round++) {
            var amount = new BigInteger(random.nextInt(70), random);
            int unit = random.nextInt(4);
            String size = amount + List.of("k", "MB", "Gi", "TiB").get(unit);
            BigInteger bytes = amount.multiply(BigInteger.valueOf(1024).pow(unit + 1));
            assertEquals(Optional.of(bytes).filter(value -> value.bitLength() < Long.SIZE),
                    tryParse(flag("quota-backend-bytes")::parse, size), size);
            assertEquals(tryParse(retention::parse, amount.multiply(BigInteger.valueOf(24)) + "h"),
                    tryParse(retention::parse, amount + "d"), amount + "d");
        }
    }

    private static Optional<Object> tryParse(Function<String, Object> parser, String text) {
        try {
            return Optional.of(parser.apply(text));
        } catch (BadValue e) {
            return Optional.empty();
        }
    }

    private static Flag flag(String name) {
        return FlagTable.find(name).orElseThrow();
    }

    private static ServerConfig config(Flags.Request request) {
        return ((Flags.Request.Run) request).config();
    }

    private static Flags.Request fromFlag(String name, String text) {
        return Flags.read(List.of(BACKUP, "--" + name + "=" + text), Map.of());
    }

    private static Flags.Request fromVariable(String name, String text) {
        return Flags.read(List.of(BACKUP), Map.of(flag(name).variable(), text));
    }

    private Flags.Request fromFile(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve("kvd.yml"),
                "backup-url: file:///backup\n" + name + ": " + text);
        return Flags.read(List.of("--config-file=" + file), Map.of());
    }
}
