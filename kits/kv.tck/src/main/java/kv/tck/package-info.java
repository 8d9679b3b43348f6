/// Conformance tests for storage engines. A plugin only needs this test class:
///
/// ```java
/// class HeapEngineTest extends StorageEngineContract {
///     @Override
///     protected StorageProvider provider() {
///         return new HeapProvider();
///     }
/// }
/// ```
///
/// Read [kv.tck.StorageEngineContract] (the rules of the interface), then
/// [kv.tck.StorageCrashContract], which starts [kv.tck.CrashingWriter] in a separate process, kills
/// it, and compares the remaining data with [kv.tck.ExpectedTables]. Both compute the batches from
/// a seed with [kv.tck.Workload].
///
/// [kv.tck.StoragePowerContract] runs that writer under `strace`: [kv.tck.TraceReader] produces a
/// [kv.tck.Recording] of its writes and syncs, and [kv.tck.PowerLoss] creates possible states of
/// the disk after a power failure at any step. [kv.tck.StorageDamageContract] flips bits in the
/// files of an engine: anywhere, and in each of the [kv.tck.FileRegions]. After each crash and each
/// flip the engine is also opened read-only, if its provider can do that.
///
/// [kv.tck.MixedRows] is a load with which an engine's own tests can check its use of disk space.
///
/// An engine that needs settings overrides `engineSettings()`. The properties `kvd.tck.crashes`,
/// `kvd.tck.images`, `kvd.tck.flips` and `kvd.tck.aimed` set the number of rounds. `kvd.seed`
/// repeats the batches, flips and power failures of a failed test; the moment of a kill depends on
/// the machine too.
///
/// The tests of power failures and full disks need Linux with `strace`, `prlimit` and `unshare`,
/// and are skipped without them. They follow files in folders, and all kinds of `write`. They do
/// not see writes to mapped memory, through `io_uring` or through a duplicated descriptor.
///
/// Not here: crash tests of the member's log, which are in kv.simulation.
package kv.tck;
