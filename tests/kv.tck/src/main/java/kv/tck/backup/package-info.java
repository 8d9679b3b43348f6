/// The conformance tests for backup targets, and a target for tests of their users.
package kv.tck.backup;
