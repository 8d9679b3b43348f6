package kv.client.manual;

import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;

/// The shells for which completions are available.
enum Shell {
    BASH("bash-completion/completions/%s", BashCompletion::script),
    ZSH("zsh/site-functions/_%s", ZshCompletion::script),
    FISH("fish/vendor_completions.d/%s.fish", FishCompletion::script),
    POWERSHELL("powershell/completions/%s.ps1", PowerShellCompletion::script);

    private final String file;
    private final Function<CommandSpec, String> writer;

    Shell(String file, Function<CommandSpec, String> writer) {
        this.file = file;
        this.writer = writer;
    }

    /// Returns the file in which the shell looks for the completions of a program, relative to
    /// `/usr/share`.
    String file(CommandSpec program) {
        return file.formatted(program.name());
    }

    /// Creates the completions of a program.
    String completions(CommandSpec program) {
        return writer.apply(program);
    }
}
