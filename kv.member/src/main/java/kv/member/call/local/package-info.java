/// kvd's own calls, beside etcd's API: JSON under `/kvd/` on the client port. A member answers them
/// from its own state, so they work without a quorum. [LocalCallHandler] serves each [LocalCall].
package kv.member.call.local;
