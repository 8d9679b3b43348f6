/// Tests of `kvsh` with real servers: its outputs compared with those of etcdctl, and the
/// interactive shell in a terminal. Not here: tests that need no server, which are in `kv.shell`.
///
/// `TroubleIT` lets every command meet signals, a closed output, a member that restarts, hangs or
/// has no quorum, an alarm, missing rights and `--command-timeout`. It expects what etcdctl 3.7.1
/// did: whether it ends, its exit code, and the keys and files that it leaves. A command without a
/// row fails it. CI runs a short round, `-Plong` all. `EndpointFormsIT` does the same for the forms
/// of `--endpoints`.
package kv.integration.shell;
