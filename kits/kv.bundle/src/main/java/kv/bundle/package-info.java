/// Runs a server inside a program, with only types of the JDK in its API. Start with [KvdServer].
///
/// It calls `kv.server.Kvd` by reflection, in the class loader of `kv.bundle.loader`. Programs that
/// call the services directly use that class themselves, with the artifact `kvd-embedded`.
package kv.bundle;
