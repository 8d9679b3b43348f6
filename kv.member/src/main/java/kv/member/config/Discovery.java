package kv.member.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientTls;

/// How a member with a new data directory finds the initial members of its cluster.
public sealed interface Discovery {

    /// The flag `--initial-cluster` lists the initial members.
    record Flags() implements Discovery {
    }

    /// DNS has an SRV record for each initial member.
    ///
    /// @param domain the domain of the records
    /// @param service suffix of the service's name; may be empty
    record Srv(String domain, String service) implements Discovery {
    }

    /// The initial members register as keys of another cluster.
    ///
    /// @param token identifies the new cluster
    /// @param client options for the connection to the other cluster
    /// @param requestTimeoutNs timeout of a request
    /// @param user the user's name; empty for no login
    /// @param password the user's password
    record Keys(String token, ClientOptions client, long requestTimeoutNs, String user,
            String password) implements Discovery {

        /// Formats the settings without the password.
        @Override
        public String toString() {
            return "Keys[" + token + " at " + client.endpoints() + "]";
        }
    }

    /// There are no initial members: the member asks a running cluster to add it.
    ///
    /// @param endpoints client URLs of that cluster; all have TLS, or none
    /// @param tls the certificates for them
    /// @param user the user's name; empty for no login
    /// @param passwordFile the file with that user's password
    /// @param replaces whether it may remove the entry that it had before it lost its data
    record Join(List<URI> endpoints, ClientTls tls, String user, Optional<Path> passwordFile,
            boolean replaces) implements Discovery {

        /// How a member from `kvd init` gets the settings and the certificate to join anew.
        public static final String INIT_ADVICE = "In a cluster from kvd init, run"
                + " `kvd init member NAME=HOST --replaces NAME`, and install that folder again";
    }

    /// The initial members register at a URL with the discovery protocol of etcd 2.
    ///
    /// @param url the URL, which contains the token that identifies the new cluster
    /// @param proxy the HTTP proxy for the requests, if one is needed
    record Web(URI url, Optional<URI> proxy) implements Discovery {
    }
}
