package kv.junit;

import java.util.List;
import java.util.Optional;
import kv.junit.bridge.ServerHandle.User;

/// The settings of a test's cluster, as collected by [KvdCluster.Builder].
///
/// @param rootPassword empty if authentication is off
/// @param arguments flags of `kvd` that override the extension's defaults
/// @param pluginClasses names of plugin classes, whose jars or folders the members can load
record KvdClusterSettings(int memberCount, boolean tls, Optional<String> rootPassword,
        List<User> users, List<String> arguments, List<String> pluginClasses) {
}
