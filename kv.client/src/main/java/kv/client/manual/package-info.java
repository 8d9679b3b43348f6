/// Man pages, lists of commands and shell completions of `kvd` and `kvsh`, from the same
/// definitions of commands and flags as the output of `--help`.
///
/// [ManualCommands] has the commands that print or write them. The other types each write one
/// format from a picocli model of the program; [Words] contains what they share. Everything is
/// stateless.
package kv.client.manual;
