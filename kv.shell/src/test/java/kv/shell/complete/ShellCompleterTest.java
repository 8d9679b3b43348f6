package kv.shell.complete;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.shell.line.LineParser;
import kv.shell.session.Place;
import org.jline.reader.Candidate;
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
