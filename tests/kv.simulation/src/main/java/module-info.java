/// A deterministic simulation of members and clusters. It runs the production Raft core, store and
/// loops on a simulated clock, disk and network, with checkers that observe every step. A seed
/// reproduces a run.
///
/// The module is open because JUnit uses reflection on the test classes. It is a module because
/// ServiceLoader would not find the modules' providers on the class path.
open module kv.simulation {
    requires kv.api;
    requires kv.daemon;
    requires kv.member;
    requires kv.plugin.storage.heap;
    requires kv.raft;
    requires kv.server;
    requires kv.store;
    requires kv.transport;
    requires com.google.gson;
    requires com.google.protobuf;
    requires java.logging;
}
