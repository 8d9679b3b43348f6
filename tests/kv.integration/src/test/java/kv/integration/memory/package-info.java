/// Shows that no request and no entry ends a member that has little memory.
///
/// [MemoryIT] has the course of the test. [Filling] stores data until the member refuses more,
/// [CostliestCalls] has the most expensive form of each gRPC method, and [Crowd] sends them.
package kv.integration.memory;
