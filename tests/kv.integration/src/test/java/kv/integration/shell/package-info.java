/// Tests of `kvsh` with real servers: its outputs compared with those of etcdctl, and the
/// interactive shell in a terminal. Not here: tests that need no server, which are in `kv.shell`.
package kv.integration.shell;
