package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The certificates, CAs and revocations that one member has in use: the response to `/kvd/trust`.
/// Each digest is a SHA-256 in hexadecimal. A file or digest that does not exist is an empty text.
///
/// @param ports the ports with TLS
/// @param config the member's `--config-file`
/// @param lostRevocations the revocations that have disappeared, until the operator accepts that
public record TrustReport(List<Port> ports, ConfigFile config,
        @SerializedName("lost_revocations") List<LostRevocations> lostRevocations) {

    /// The name of the call, after `/kvd/`.
    public static final String CALL = "trust";
    /// The name of the call that accepts the lost revocations. Its response lists what was lost.
    public static final String ACCEPT_CALL = "accept-lost-revocations";
    /// The name of the client and metrics ports.
    public static final String CLIENT = "client";
    /// The name of the peer ports.
    public static final String PEER = "peer";
    /// The name of the console's ports.
    public static final String CONSOLE = "console";

    /// Refuses a response that lacks a part.
    public TrustReport {
        ports = List.copyOf(ports);
        Objects.requireNonNull(config);
        lostRevocations = List.copyOf(lostRevocations);
    }

    /// What one kind of port uses for new connections.
    ///
    /// @param name [#CLIENT], [#PEER] or [#CONSOLE]
    /// @param requiresCertificate whether callers must present a certificate
    /// @param failures the errors of changed files whose previous content stays in use
    public record Port(String name,
            @SerializedName("requires_certificate") boolean requiresCertificate,
            Certificate certificate, Authorities authorities, Revocations revocations,
            List<String> failures) {

        /// A digest of whom the port admits, without file names and the port's own certificate.
        public String admissionDigest() {
            return digestOfText(
                    requiresCertificate + " " + authorities.digests() + " " + revocations.digest());
        }
    }

    /// A port's own certificate.
    ///
    /// @param digest see [TrustReport#digest(X509Certificate)]
    public record Certificate(String file, String digest) {
    }

    /// The CAs that a port trusts.
    ///
    /// @param digests see [TrustReport#digests]
    /// @param droppedSinceStart whether the port has trusted another CA since the member's start.
    ///     Connections with certificates of that CA stay open until a restart
    public record Authorities(String file, List<String> digests,
            @SerializedName("dropped_since_start") boolean droppedSinceStart) {
    }

    /// A set of revoked certificates.
    ///
    /// @param digest covers all serial numbers, and nothing else of the file
    /// @param serials the lowest [#MAX_SERIALS] serial numbers in hexadecimal, in ascending order
    public record Revocations(String file, int count, String digest, List<String> serials) {

        /// The limit of `serials`.
        public static final int MAX_SERIALS = 256;

        /// Describes serial numbers, whatever their order is.
        public static Revocations of(String file, Collection<BigInteger> revoked) {
            List<String> all =
                    revoked.stream().distinct().sorted().map(one -> one.toString(16)).toList();
            return new Revocations(file, all.size(), digestOfText(String.join(",", all)),
                    List.copyOf(all.subList(0, Math.min(all.size(), MAX_SERIALS))));
        }
    }

    /// The certificates that a port's revocation list has named before, and names no more.
    ///
    /// @param port [#CLIENT] or [#PEER]
    /// @param lost its file is the port's present list
    public record LostRevocations(String port, Revocations lost) {

        /// Names the number, the port and the file, for people.
        public String describe() {
            String file = lost.file().isEmpty() ? "no --" + port + "-crl-file in use" : lost.file();
            return lost.count() + " at the " + port + " port (" + file + ")";
        }
    }

    /// A configuration file. If its two digests differ, the member needs a restart.
    ///
    /// @param digestAtStart of the bytes that the member has read at its start
    /// @param digestOnDisk of the file's present bytes; empty if the file cannot be read
    public record ConfigFile(String file, @SerializedName("digest_at_start") String digestAtStart,
            @SerializedName("digest_on_disk") String digestOnDisk) {

        /// For a member without `--config-file`.
        public static final ConfigFile NONE = new ConfigFile("", "", "");
    }

    /// Finds a port by its name; empty if the port has no TLS.
    public Optional<Port> port(String name) {
        return ports.stream().filter(port -> port.name().equals(name)).findFirst();
    }

    /// The digests of certificates, sorted and without duplicates.
    public static List<String> digests(Collection<X509Certificate> certificates) {
        return certificates.stream().map(TrustReport::digest).distinct().sorted().toList();
    }

    /// The digest of a certificate in DER, which OpenSSL calls its fingerprint.
    public static String digest(X509Certificate certificate) {
        try {
            return digest(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("a certificate has no encoding", e);
        }
    }

    /// The digest of bytes, as `sha256sum` prints it.
    public static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA-256", e);
        }
    }

    private static String digestOfText(String text) {
        return digest(text.getBytes(StandardCharsets.UTF_8));
    }
}
