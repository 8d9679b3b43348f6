/// Commands for the earlier states of keys. etcdctl does not have them.
///
/// [LogCommand] lists the changes of a key or folder, [RevertCommand] undoes them.
/// [MomentArguments] reads arguments such as `@12` and `@5m` for all commands. Not here: how the
/// history is read and reverted (`kv.client.history`).
package kv.shell.command.history;
