/// One run of the program. [Main] calls one of the [ToolCommands], or [ServerProcess], which runs a
/// server until a signal ([StopHook]) or a failure ends it. [ExitCode] defines the exit codes.
///
/// | Topic | Package |
/// |---|---|
/// | signals, systemd and memory of the process | `process` |
/// | `kvd snapshot` and `kvd backup` | `backup` |
/// | `kvd init` | `init` |
/// | `kvd rehearse` | `rehearsal` |
/// | commands for the files of a stopped member | `offline` |
/// | programs of plugins, such as `kvd gateway` | `program` |
/// | man page and completions | `manual` |
package kv.daemon;
