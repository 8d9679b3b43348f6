package kv.server.flags.table;

import static kv.server.flags.table.Flag.served;
import static kv.server.flags.table.FlagType.BOOL;
import static kv.server.flags.table.FlagType.ORIGINS;
import static kv.server.flags.table.FlagType.TEXT;
import static kv.server.flags.table.FlagType.UINT;
import static kv.server.flags.table.FlagType.WORDS;

import java.util.List;

/// The flags for TLS, for access over HTTP, and for user authentication.
final class SecurityFlags {

    static final List<Flag> ALL = List.of(
            served("cert-file", TEXT, "", "Certificate of the client port."),
            served("key-file", TEXT, "", "Private key of cert-file."),
            served("client-cert-file", TEXT, "", "Client certificate of the console."),
            served("client-key-file", TEXT, "", "Private key of client-cert-file."),
            served("client-cert-auth", BOOL, "false", "Require client certificates."),
            served("client-crl-file", TEXT, "", "Revocation list (CRL) for client certificates."),
            served("client-cert-allowed-cn", WORDS, "",
                    "Allowed common names in client certificates.")
                    .differs("etcd has only the key in the configuration file"),
            served("client-cert-allowed-hostname", WORDS, "",
                    "Allowed host names in client certificates."),
            served("trusted-ca-file", TEXT, "", "CA of the client certificates."),
            served("auto-tls", BOOL, "false",
                    "Create a self-signed certificate for the client port."),
            served("peer-cert-file", TEXT, "", "Certificate of the peer port."),
            served("peer-key-file", TEXT, "", "Private key of peer-cert-file."),
            served("peer-client-cert-file", TEXT, "",
                    "Certificate for connections to other members."),
            served("peer-client-key-file", TEXT, "",
                    "Private key of peer-client-cert-file."),
            served("peer-client-cert-auth", BOOL, "false", "Require certificates of members."),
            served("peer-trusted-ca-file", TEXT, "", "CA of the members' certificates."),
            served("peer-crl-file", TEXT, "", "Revocation list (CRL) for members' certificates."),
            served("peer-cert-allowed-cn", WORDS, "",
                    "Allowed common names in members' certificates."),
            served("peer-cert-allowed-hostname", WORDS, "",
                    "Allowed host names in members' certificates."),
            served("peer-auto-tls", BOOL, "false",
                    "Create a self-signed certificate for the peer port."),
            served("peer-skip-client-san-verification", BOOL, "false",
                    "Do not check members' addresses against their certificates."),
            served("self-signed-cert-validity", UINT, "1",
                    "Validity of self-signed certificates, in years."),
            served("cipher-suites", WORDS, "", "TLS cipher suites, in Go's names."),
            served("tls-min-version", TEXT, "TLS1.2", "Minimum TLS version."),
            served("tls-max-version", TEXT, "", "Maximum TLS version."),
            served("cors", ORIGINS, "", "Origins of web pages that may send requests; * for all."),
            served("host-whitelist", WORDS, "",
                    "Further host names for HTTP requests without TLS; * for all."));

    /// The flags for user authentication, which are a separate group in the help text, as in etcd.
    static final List<Flag> AUTH = List.of(
            served("auth-token", TEXT, "simple", "Type of token, and its options."),
            served("auth-token-ttl", UINT, "300", "Lifetime of a simple token, in seconds."),
            served("bcrypt-cost", UINT, "10", "Cost factor of password hashes."));

    private SecurityFlags() {
    }
}
