/// Five incidents of `docs/recovery.md`, as an operator meets them in a terminal and in a browser.
/// `IncidentsIT` has one test for each, on one cluster with TLS and users. The other tests are
/// about the records that an incident leaves.
///
/// Not here: single commands of kvsh (`kv.integration.shell`) and single pages of the console
/// (`kv.integration.console`).
package kv.integration.incident;
