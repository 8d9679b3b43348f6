/// Tests of the proxies between clients and members: `kvd gateway` and `kvd grpc-proxy`.
///
/// The tests use `etcdctl` and plain HTTP through a proxy from the image, and compare the responses
/// with those of the members.
package kv.integration.proxy;
