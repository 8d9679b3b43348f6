package kv.server.port;

import kv.api.process.OpenFileLimit;
import kv.member.config.RefusedStart;

/// The lowest limit for open files with which a server starts.
final class DescriptorLimit {

    /// The same as in etcd.
    private static final int MINIMUM = 151;

    private DescriptorLimit() {
    }

    /// @throws RefusedStart with etcd's text if the limit of this process is lower
    static void require() {
        int limit = OpenFileLimit.ofProcess().limit();
        if (limit < MINIMUM) {
            throw RefusedStart.because(
                    "file descriptor limit of etcd process is too low; please set higher",
                    "limit " + limit + ", at least " + MINIMUM + " are needed")
                    .advise("raise it with ulimit -n, or LimitNOFILE of the service");
        }
    }
}
