/// [TestExchange] lets the tests of kvd's own modules call an HTTP handler without a connection.
/// The package is not part of the kit's API, and may change in any release.
package kv.tck.http;
