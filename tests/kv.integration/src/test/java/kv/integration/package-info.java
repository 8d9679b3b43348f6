/// Tests of the linked image. They start its programs and use them over the network and the command
/// line, without classes of kvd.
///
/// [kv.harness] starts members, clusters and commands. Further helper classes are in packages of
/// their own: [kv.integration.program] has the surroundings of the servers and follows pages of the
/// manual, [kv.integration.wire] sends requests and checks responses, and [kv.integration.screen]
/// controls a browser and a terminal.
package kv.integration;
