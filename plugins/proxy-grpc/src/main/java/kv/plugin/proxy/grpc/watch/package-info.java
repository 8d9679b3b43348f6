/// The Watch service for clients of the proxy. Clients that watch the same keys share one watch at
/// a member.
///
/// A client's stream ([ClientStream]) has watchers ([ClientWatcher]). Each gets its events from a
/// [Feed], which is one watch at a member. A feed keeps the latest events, so that a client can
/// also join it with a recent start revision, after a member has accepted its watch. The feeds of
/// clients with the same permissions share a stream to a member ([MemberStream]). If the member
/// fails, they continue at another one after their last event.
///
/// Everything runs on the executor that is passed to [SharedWatch], one task at a time.
package kv.plugin.proxy.grpc.watch;
