/// Man pages, and completions for bash, zsh and fish, of the programs `kvd` and `kvsh`. They are
/// made from the same definitions of commands and flags as the output of `--help`.
///
/// Start reading at `kv.manual.ManualCommands`.
module kv.manual {
    requires info.picocli;

    exports kv.manual to kv.daemon, kv.shell;

    // picocli reads the annotations of the commands.
    opens kv.manual to info.picocli;
}
