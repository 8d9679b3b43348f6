/// What a large machine and a large store cost one member. Processors are only reported to the
/// server, so the trials compare CPU time, and say nothing about the rates of real cores.
package kv.bench.cores;
