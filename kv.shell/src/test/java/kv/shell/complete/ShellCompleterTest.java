package kv.shell.complete;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kv.shell.line.LineParser;
import kv.shell.line.TypedBytes;
import kv.shell.line.Words;
import kv.shell.session.Place;
import org.jline.reader.Candidate;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.Parser.ParseContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class ShellCompleterTest {

    @Test
    void offersNoNameWithControlCharacters(@TempDir Path directory) throws IOException {
        for (String name : List.of("plain", "two\nlines", "clear\033[2J")) {
            Files.createFile(directory.resolve(name));
        }
        var commands = new CommandLine(CommandSpec.create().addOption(
                OptionSpec.builder("--file").paramLabel("FILE").type(String.class).build()));
        String line = "--file " + directory + "/";
        List<Candidate> offered = new ArrayList<>();
        new ShellCompleter(commands, null, new Place()).complete(null,
                new LineParser().parse(line, line.length(), ParseContext.COMPLETE), offered);
        assertEquals(List.of(directory + "/plain"),
                offered.stream().map(Candidate::value).toList());
    }

    /// Completes the end of a line as JLine does, and returns the lines that Tab offers.
    private static List<String> completed(String line, String... latinKeys) {
        var parsed = (CompletingParsedLine)
                new LineParser().parse(line, line.length(), ParseContext.COMPLETE);
        List<Candidate> offered = new ArrayList<>();
        ServerNames.levels(parsed.word(), (from, _, _) -> Stream.of(latinKeys)
                .map(key -> ByteString.copyFrom(key, StandardCharsets.ISO_8859_1))
                .filter(key -> key.startsWith(from)).toList()).search(found -> {
                    offered.clear();
                    ShellCompleter.add(found, "", parsed.word(), offered);
                    return true;
                });
        offered.forEach(one -> assertTrue(one.displ().matches("[ -~é]+"), one.displ()));
        return offered.stream().map(one -> line.substring(0, line.length() - parsed.rawWordLength())
                + parsed.escape(one.value(), one.complete())).toList();
    }

    @Test
    void offersBinaryKeysInQuotesThatTheShellReads() {
        assertEquals(List.of("get $'id\\x0a\\x1b[2J'", "get id1", "get $'id\\xff/'"),
                completed("get id", "id\n\033[2J", "id1", "id\377/a"));
        for (String typed : List.of("$'id\\xff/'", "$'id\\xff", "\"id\\xff/", "'id", "\"i")) {
            assertEquals(1, completed("get " + typed, "id\377/").size(), typed);
        }
        assertEquals(List.of("get $'a\\x0ab'"), completed("get $'a\\n'", "a\nb"));
        assertEquals(List.of("get $'é\\xff'"), completed("get é", "\303\251\377"));
    }

    @Test
    void anyKeyIsReadBackAsItIs() {
        Random random = new Random(5);
        for (int round = 0; round < 2000; round++) {
            StringBuilder key = new StringBuilder("k\377");
            random.ints(6, 0, 256).filter(c -> c != '/').forEach(key::appendCodePoint);
            String line = completed("get k", key.toString()).getFirst();
            assertEquals(key.toString(), TypedBytes.of(Words.of(line).texts().get(1))
                    .toString(StandardCharsets.ISO_8859_1), line);
        }
    }

    @Test
    void describesCommandsAndOffersTheirOwnFlagsFirst() {
        var commands = new CommandLine(CommandSpec.create().addOption(OptionSpec
                .builder("--endpoints").scopeType(CommandLine.ScopeType.INHERIT).build()));
        CommandSpec get = CommandSpec.create().addOption(
                OptionSpec.builder("--prefix").description("all keys (default: no)").build());
        get.usageMessage().description("Reads a key. More.");
        commands.addSubcommand("get", get);
        List<Candidate> offered = new ArrayList<>();
        for (String line : List.of("g", "get --", "get --e")) {
            new ShellCompleter(commands, null, new Place()).complete(null,
                    new LineParser().parse(line, line.length(), ParseContext.COMPLETE), offered);
        }
        assertEquals(List.of("get: Reads a key", "--prefix: all keys", "--endpoints: null"),
                offered.stream().map(one -> one.value() + ": " + one.descr()).toList());
    }
}
