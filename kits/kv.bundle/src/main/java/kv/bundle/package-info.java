/// Runs a server inside a program, with only types of the JDK in its API. Start with [KvdServer].
///
/// This package calls `kv.server.Kvd` by reflection, in the class loader of `kv.bundle.loader`.
/// Programs that want to call the services directly use `kv.server.Kvd` itself, from the artifact
/// `kvd-embedded`.
package kv.bundle;
