/// Controls user interfaces: a browser through Playwright, and a terminal.
///
/// For pages, read [Browser] and then [Tab]. The tests that use them are in other packages.
package kv.integration.screen;
