/// Benchmarks for servers and for single components.
///
/// [kv.bench.Main] is the program, and each command has a package. [kv.bench.pods] is the
/// main comparison of two servers, which [kv.bench.contest] runs in turn. [kv.bench.load] and
/// [kv.bench.watch] measure a running server, and [kv.bench.micro] the key index. The program runs
/// on the class path.
///
/// No build fails because of a measured speed. People compare the results with the targets in the
/// table of a comparison. Only [kv.bench.year], which looks for leaks, is a test with a verdict.
package kv.bench;
