package kv.shell.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

class CommandFirstTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --user get lease --hex list a | lease list --user get --hex a
            --limit=1 --rev 2 get lease   | get --limit=1 --rev 2 lease
            --hex get a                   | get --hex a
            -f file get a                 | -f file get a
            --user                        | --user
            -- get                        | -- get
            """)
    void movesTheCommandBeforeItsFlags(String given, String ordered) {
        var line = new CommandLine(CommandSpec.create()
                .addOption(OptionSpec.builder("--user").arity("1")
                        .scopeType(ScopeType.INHERIT).build())
                .addOption(OptionSpec.builder("--hex").scopeType(ScopeType.INHERIT).build())
                .addOption(OptionSpec.builder("-f").arity("1").build())
                .addSubcommand("get", CommandSpec.create())
                .addSubcommand("lease",
                        CommandSpec.create().addSubcommand("list", CommandSpec.create())));
        assertEquals(ordered, String.join(" ", Arguments.commandFirst(line, given.split(" "))));
    }

    @Test
    void aValueMayBeTheNameOfACommand() {
        CommandLine line = Arguments.parser(CommandSpec.create()
                .addOption(OptionSpec.builder("-c").type(String.class).build())
                .addSubcommand("status", CommandSpec.create()));
        assertEquals("status", line.parseArgs("-c", "status").matchedOptionValue("-c", ""));
    }
}
