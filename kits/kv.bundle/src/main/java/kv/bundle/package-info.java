/// Runs a server inside a program, with only types of the JDK in its API. Start with [KvdServer].
package kv.bundle;
