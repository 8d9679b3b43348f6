/// Conformance tests for server protocols. The test of a plugin extends [ProtocolContract] and
/// implements how the protocol is served. [MapKv], [EchoWatch] and [TestGate] are the services
/// behind it.
///
/// Tests for frames and for clients that violate the protocol are in the plugins.
package kv.tck.protocol;
