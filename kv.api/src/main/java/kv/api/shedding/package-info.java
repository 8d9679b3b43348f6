/// Load shedding for the queues of reads and of responses: [kv.api.shedding.ServiceOrder].
///
/// Not here: the admission of writes, which a member can still refuse.
package kv.api.shedding;
