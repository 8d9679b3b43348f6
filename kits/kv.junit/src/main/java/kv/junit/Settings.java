package kv.junit;

import java.util.List;
import java.util.Optional;
import kv.junit.bridge.Server.User;

/// The settings of a test's cluster, as collected by [KvdCluster.Builder].
///
/// @param rootPassword empty if authentication is off
/// @param arguments flags of `kvd` that override the extension's defaults
/// @param classes names of plugin classes, whose jars or folders the members can load
record Settings(int size, boolean tls, Optional<String> rootPassword, List<User> users,
        List<String> arguments, List<String> classes) {
}
