package kv.daemon.program;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlag.Kind;
import kv.api.spi.program.ProgramProvider;

/// Creates the help texts of a program, in the form of etcd's subcommands. Stateless.
final class ProgramHelp {

    private ProgramHelp() {
    }

    /// The help text of `kvd NAME`.
    static String overview(ProgramProvider program) {
        return """
                %1$s related command

                Usage:
                  kvd %1$s [flags]
                  kvd %1$s [command]

                Available Commands:
                  start       %2$s

                Flags:
                  -h, --help   help for %1$s

                Use "kvd %1$s [command] --help" for more information about a command.
                """.formatted(program.name(), program.summary());
    }

    /// The help text of `kvd NAME start --help`.
    static String start(ProgramProvider program) {
        return program.summary() + "\n\n" + usage(program);
    }

    /// The usage of `start`, which is also printed after an error in the command line.
    static String usage(ProgramProvider program) {
        List<String[]> lines = new ArrayList<>();
        lines.add(new String[] {"help", "  -h, --help", "help for start"});
        program.flags().forEach(flag -> lines.add(new String[] {
            flag.name(), "      --" + flag.name() + value(flag.kind()), flag.help() + remark(flag)
        }));
        lines.sort(Comparator.comparing(line -> line[0]));
        int width = lines.stream().mapToInt(line -> line[1].length()).max().orElseThrow();
        return "Usage:\n  kvd " + program.name() + " start [flags]\n\nFlags:\n" + lines.stream()
                .map(line -> line[1] + " ".repeat(width - line[1].length() + 3) + line[2] + "\n")
                .collect(Collectors.joining());
    }

    private static String value(Kind kind) {
        return switch (kind) {
            case TEXT -> " string";
            case WORDS -> " strings";
            case SWITCH -> "";
            case DURATION -> " duration";
            case NUMBER -> " int";
            case COUNT -> " uint";
        };
    }

    private static String remark(ProgramFlag flag) {
        String standard = flag.standard();
        return switch (flag.kind()) {
            case TEXT -> standard.isEmpty() ? "" : " (default \"" + standard + "\")";
            case WORDS -> standard.isEmpty() ? "" : " (default [" + standard + "])";
            case SWITCH -> standard.equals("false") ? "" : " (default " + standard + ")";
            case DURATION, NUMBER, COUNT ->
                    standard.equals("0") ? "" : " (default " + standard + ")";
        };
    }
}
