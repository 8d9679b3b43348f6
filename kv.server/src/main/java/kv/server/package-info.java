/// Starts a server in this JVM, see [Kvd]. The program `kvd` uses the same start.
///
/// | Topic | Package |
/// |---|---|
/// | the steps of a start, and the order of a stop | `assembly` |
/// | flags, environment variables and the configuration file | `flags` |
/// | how a new member finds the others | `discovery` |
/// | how a member adds itself to a running cluster | `join` |
/// | addresses, TLS and limits of the ports | `port` |
/// | reports of the CAs and revocations in use | `trust` |
/// | whom the console sends logins | `console` |
/// | health, version and other HTTP paths; the HTTP proxy | `http` |
/// | latencies and traces of requests | `telemetry` |
/// | how plugins are found | `plugin` |
package kv.server;
