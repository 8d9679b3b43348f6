/// The one place where a call of any entrance meets counting, audit and limits: [TrackingGate]. It
/// identifies the caller once, and follows the call as a [TrackedCall] until its response.
///
/// Not here: who may make a call (`kv.member.auth`).
package kv.member.call;
