/// A drill with parts that are sick but not dead, which runs unchanged on kvd and on etcd.
///
/// `SickPartsIT` lists the conditions. Each gets a new cluster for each program (`Trial`), in which
/// m1 leads at first. A `Sickness` acts from outside the process, and fails if it cannot show that
/// it took effect. Meanwhile a `Client` at each member writes, watches and holds a lease. What the
/// clients of the healthy members notice is the `Cost`; an `Aim` limits it, and `EtcdComparison`
/// compares it with etcd's. A `Row` has both results.
///
/// Clients start writes at a fixed rate, without waiting for earlier ones. So both programs get the
/// same number, and failed writes measure the length of an outage, not how fast a refusal is.
package kv.integration.sick;
