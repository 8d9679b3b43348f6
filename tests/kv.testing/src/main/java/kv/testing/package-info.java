/// What the unit tests of several modules share: [kv.testing.FreePorts] and [kv.testing.Polling].
/// It needs only the JDK, so that any module can depend on it in the scope `test`.
package kv.testing;
