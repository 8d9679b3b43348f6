/// How arguments are read ([Arguments]), the flags that select the servers ([EndpointOptions]), and
/// the help for the flags that all commands share ([SharedHelp]).
/// Not here: the flags of single commands.
package kv.shell.flags;
