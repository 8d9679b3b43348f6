package kv.client.manual;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Commands that print or write the documentation of the program to which they are added.
public final class ManualCommands {

    private ManualCommands() {
    }

    /// The command `completion SHELL`, which prints completions for a shell, as in etcdctl.
    @Command(name = "completion", description = "Prints completions for a shell. bash and zsh load"
            + " them with: source <(${ROOT-COMMAND-NAME} completion bash)")
    public static final class Completion implements Callable<Integer> {

        private final PrintStream out;

        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "SHELL", completionCandidates = ShellNames.class,
                description = "${COMPLETION-CANDIDATES}")
        private String shell;

        /// @param out receives the completions
        public Completion(PrintStream out) {
            this.out = out;
        }

        @Override
        public Integer call() {
            if (!new ShellNames().contains(shell)) {
                throw new ParameterException(spec.commandLine(), "no completions for \"" + shell
                        + "\": choose one of " + String.join(", ", new ShellNames()));
            }
            out.print(Shell.valueOf(shell.toUpperCase(Locale.ROOT)).completions(spec.root()));
            return 0;
        }
    }

    /// The command `manual FOLDER`, which writes the man page, the manual's page of commands and
    /// the completions for all shells into a folder with the structure of `/usr/share`. Used by
    /// the build.
    @Command(name = "manual", hidden = true, description = "Writes man page and completions.")
    public static final class Manual implements Callable<Integer> {

        /// The place of the manual's reference in the folder.
        public static final String REFERENCE = "doc/kvd/docs/reference/";

        private final String introduction;
        private final String pageIntroduction;
        private final Map<String, String> others;

        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "FOLDER")
        private Path folder;

        /// @param introduction the first sections of the man page, in the format of `--help`
        /// @param pageIntroduction the first paragraphs of the page of commands, in Markdown
        /// @param others the content of other files, by their names in the folder
        public Manual(String introduction, String pageIntroduction, Map<String, String> others) {
            this.introduction = introduction;
            this.pageIntroduction = pageIntroduction;
            this.others = others;
        }

        @Override
        public Integer call() throws IOException {
            CommandSpec program = spec.root();
            String text = introduction + CommandText.of(program);
            write("man/man1/" + program.name() + ".1",
                    ManPage.of(program.name(), Words.summary(program), text));
            write(REFERENCE + program.name() + "-commands.md",
                    CommandsPage.of(program, pageIntroduction));
            for (Shell shell : Shell.values()) {
                write(shell.file(program), shell.completions(program));
            }
            for (var other : others.entrySet()) {
                write(other.getKey(), other.getValue());
            }
            return 0;
        }

        private void write(String name, String text) throws IOException {
            Path file = folder.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
    }
}
