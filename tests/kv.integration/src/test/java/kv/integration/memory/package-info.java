/// Shows that no request and no log entry crashes a member that has little memory.
///
/// [MemoryIT] has the steps of the test. [StoreFiller] stores data until the member refuses more,
/// [CostliestCalls] has the most expensive form of each gRPC method, and [ClientCrowd] sends them.
package kv.integration.memory;
