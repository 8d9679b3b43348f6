/// Builds a server from its parts. [ServerAssembler] starts them, and [Assembly] stops them in
/// [Assembly#STOP_ORDER], even after an incomplete start.
package kv.server.assembly;
