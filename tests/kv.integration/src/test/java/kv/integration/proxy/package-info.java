/// Tests of the proxies between clients and members: `kvd gateway` and `kvd grpc-proxy`.
///
/// `RunningProgram` is a proxy from the image. The tests use `etcdctl` and plain HTTP through
/// it, and compare the responses with those of the members.
package kv.integration.proxy;
