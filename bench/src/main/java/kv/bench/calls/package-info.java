/// Measures every kind of call, through every interface, beside etcd.
///
/// A [Load] is one row of the table: a name, a target, and a call that checks its response.
/// [GrpcLoads], [HttpLoads] and [V2Loads] list them, and [Inputs] has their keys and values.
/// [ServerTrial] starts the server or proxy, and [LoadMeter] reads its CPU time while each
/// [Client] repeats the call. [CommandTrial] times whole processes of the command-line tools.
package kv.bench.calls;
