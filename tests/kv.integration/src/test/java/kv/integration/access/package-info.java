/// Tests with authentication on: what users, certificates and tokens may do. Start with [AccessIT],
/// which makes every call as each kind of caller. The requests are sent by
/// [kv.integration.wire.Replay].
///
/// `EntrancesIT` sends the table of `AccessIT` through gRPC, the JSON gateway, WebSockets, the gRPC
/// proxy and a plugin, and compares the v2 API and the console with its verdicts. A method without
/// a row fails it.
///
/// `EntranceRulesIT` checks the other rules at these entrances, `/kvd/` and the v2 proxy:
/// the end of a token, refusals in the audit, `forwarded_for`, limits and unusual names.
///
/// `AccessModelIT` withdraws access at random while calls are open, and judges them by a model.
package kv.integration.access;
