/// Tests the manual's bounds on disk space with random kinds of data. The model and the
/// measurements use only gRPC, the commands and the file system, and so share no code with the
/// server.
package kv.integration.space;
