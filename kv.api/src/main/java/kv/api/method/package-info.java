/// The table of gRPC methods that all client and server protocols share, and the dispatcher for
/// server protocols.
///
/// An entry contains a method's full name, the parsers of its messages, and the corresponding
/// method of a service's Java interface. Read [Method] and its three variants, then [KvMethods];
/// the other services are alike. A server protocol looks up the [Route] of a path in the
/// [Dispatcher] and calls it. The route passes each call through the member's
/// [kv.api.service.CallGate] before the service, so no protocol can skip that check.
/// [Dispatcher#behindGate] does the same for code that calls the services' interfaces.
///
/// Not here: framing, the encoding of status codes, and any gRPC library.
package kv.api.method;
