/// Measures the key index in this process, without a server.
///
/// [IndexCommand] is the command line, and [IndexRun] fills and reads the index.
package kv.bench.micro;
