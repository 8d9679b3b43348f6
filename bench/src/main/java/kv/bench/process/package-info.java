/// Reads the CPU time and memory of a server process from `/proc`.
///
/// [kv.bench.process.ProcessCosts] works for any process on this machine. Starting and stopping
/// servers is part of [kv.bench.contest].
package kv.bench.process;
