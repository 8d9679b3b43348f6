/// What the targets share: their interface, the check of the log, a connection without a socket,
/// and a stand-in for a cluster. Nothing here needs Jazzer.
package kv.fuzz.rig;
