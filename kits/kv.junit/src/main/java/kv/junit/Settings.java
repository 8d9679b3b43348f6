package kv.junit;

import java.util.List;
import java.util.Optional;
import kv.junit.bridge.Server.User;

/// What a test has asked for, see [KvdCluster.Builder].
///
/// @param rootPassword empty if authentication is off
/// @param arguments flags that replace those of the extension
/// @param classes classes whose jars kvd gets
record Settings(int size, boolean tls, Optional<String> rootPassword, List<User> users,
        List<String> arguments, List<String> classes) {
}
