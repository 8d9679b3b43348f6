/// Makes kvd's own calls, which each member answers from its own state: see [MemberCalls].
package kv.client.local;
