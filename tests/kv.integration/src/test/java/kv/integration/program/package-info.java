/// The surroundings of the servers in tests: a network and a disk with faults, a network namespace,
/// an S3 server, and a shell and a Maven that follow pages of the manual.
package kv.integration.program;
