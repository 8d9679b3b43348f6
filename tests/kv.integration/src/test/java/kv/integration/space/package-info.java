/// The manual's bounds on space, for drawn kinds of data. The model and the measurements use only
/// gRPC, the commands and the file system, and so share no code with the server.
package kv.integration.space;
