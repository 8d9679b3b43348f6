/// Raft consensus as a deterministic state machine: ticks, messages and proposals go in, and a
/// `Ready` comes out that contains what to write, send and apply.
///
/// Not here: clocks, threads, locks, files, sockets and random numbers; the caller provides them.
/// So this module requires only `java.base`, and the simulation runs the same code as a server.
module kv.raft {
    exports kv.raft to kv.member;
    exports kv.raft.model to kv.daemon, kv.member, kv.server;
}
