/// What the unit tests of several modules share: [kv.testing.FreePorts], [kv.testing.Polling],
/// [kv.testing.HostFeature], [kv.testing.LogCapture] and [kv.testing.Stretch].
///
/// It needs only the JDK, so that any module can depend on it in the scope `test`.
package kv.testing;
