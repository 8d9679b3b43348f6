package kv.daemon.init;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The content of `cluster.json`. All files of members and users follow from it and from the keys.
/// A command changes its collections in place.
///
/// @param token the initial cluster token, which distinguishes clusters with the same members
/// @param configDir the parent directory of each member's installed folder
/// @param dataDir the parent directory of each member's data directory
/// @param days the validity of a name's first certificate, unless its command has another
/// @param settings the flags that all members share, by name
/// @param issued null in a file of kvd 0.6.0, which ends after the members
record ClusterDescription(String token, int clientPort, int peerPort, int consolePort,
        String configDir, String dataDir, List<MemberEntry> members, Set<String> users, int days,
        Map<String, String> settings, IssuedCertificates issued, WrittenFiles written) {

    static final String ROOT = "root";
    static final int DEFAULT_DAYS = 365;
    /// A second file with the description, which kvd 0.6.0 does not overwrite.
    static final String COPY = "authorities/cluster.json";

    private static final Gson JSON = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_DASHES).create();

    /// Describes a cluster that has only the user `root` so far.
    ///
    /// @param ports those for clients, peers and the console
    static ClusterDescription empty(
            String token, List<Integer> ports, String configDir, String dataDir, int days) {
        return new ClusterDescription(token, ports.get(0), ports.get(1), ports.get(2), configDir,
                dataDir, new ArrayList<>(), new TreeSet<>(Set.of(ROOT)), days, new TreeMap<>(),
                new IssuedCertificates(), new WrittenFiles());
    }

    static ClusterDescription read(Path file) throws IOException {
        return parse(WrittenFiles.read(file), file);
    }

    /// @param file names the text in an error
    static ClusterDescription parse(String text, Path file) {
        try {
            JsonElement given = JSON.fromJson(text, JsonElement.class);
            var cluster = JSON.fromJson(given, ClusterDescription.class);
            // Gson skips what it does not know, and takes defaults for what is missing.
            if (cluster == null || cluster.issued != null && !JSON.toJsonTree(cluster).equals(given)
                    || !cluster.isComplete()) {
                throw new JsonParseException("a part is missing or unknown");
            }
            // Names and hosts become parts of paths and scripts.
            cluster.members.forEach(member ->
                    MemberEntry.parse(member.name() + "=" + String.join(",", member.hosts())));
            if (cluster.issued != null) {
                cluster.users.forEach(ClusterDescription::requireUserName);
            }
            return cluster;
        } catch (JsonParseException damaged) {
            throw new InitRefusal(file + " is damaged: " + damaged.getMessage()
                    + ". Restore it from a copy, such as " + file.resolveSibling(COPY));
        }
    }

    private boolean isComplete() {
        boolean earlier = issued == null;
        return arePresent(token, configDir, dataDir, members)
                && Stream.of(users, settings, written).allMatch(part -> earlier == (part == null))
                && !members.isEmpty() && members.stream().allMatch(member -> member != null
                        && arePresent(member.name(), member.hosts()))
                && (earlier || members.stream().map(MemberEntry::firstStart).allMatch(start ->
                                start != null && arePresent(start.founders(), start.join()))
                        && issued.all().allMatch(entry -> entry != null
                                && arePresent(entry.owner(), entry.role(), entry.der())));
    }

    private static boolean arePresent(Object... parts) {
        return Stream.of(parts).allMatch(Objects::nonNull);
    }

    static void requireUserName(String name) {
        if (name == null || !name.matches("[A-Za-z0-9][A-Za-z0-9._@:-]{0,63}")) {
            throw new InitRefusal("the user's name \"" + name + "\" must have up to 64 letters,"
                    + " digits and . _ - @ :");
        }
    }

    static String newToken() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    }

    String json() {
        return JSON.toJson(this) + "\n";
    }

    ClusterDescription copy() {
        return JSON.fromJson(json(), ClusterDescription.class);
    }

    ClusterDescription with(WrittenFiles files) {
        return new ClusterDescription(token, clientPort, peerPort, consolePort, configDir, dataDir,
                members, users, days, settings, issued, files);
    }

    /// A checksum that stays the same when files are written or lists are signed again.
    String contentChecksum() {
        ClusterDescription content = with(null).copy();
        content.issued.lists().clear();
        return WrittenFiles.checksum(content.json());
    }

    Optional<MemberEntry> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /// @throws InitRefusal if the member's name or host is taken
    void add(MemberEntry added) {
        for (MemberEntry member : members) {
            if (member.name().equalsIgnoreCase(added.name())
                    || member.url(peerPort).equalsIgnoreCase(added.url(peerPort))) {
                throw new InitRefusal("each member needs a name and a first host of its own, and "
                        + member.name() + " has " + member.hosts().getFirst() + ". A new member"
                        + " on the host of a removed one needs --replaces");
            }
        }
        members.add(added);
    }

    /// The users whose certificates are revoked, and who have not got a new certificate.
    List<String> revokedUsers() {
        return Stream.ofNullable(issued).flatMap(IssuedCertificates::all)
                .filter(entry -> entry.role() == CertificateRole.USER && entry.isRevoked())
                .map(IssuedCertificates.Entry::owner).filter(name -> !users.contains(name))
                .distinct().sorted().toList();
    }

    List<MemberEntry> voters() {
        return members.stream().filter(member -> !member.isReplica()).toList();
    }

    List<MemberEntry> replicas() {
        return members.stream().filter(MemberEntry::isReplica).toList();
    }

    /// The client URLs of the voters.
    String endpoints() {
        return clientUrls(voters().stream());
    }

    /// The client URLs for a user's script `run`. A replica may be far away, so only root gets
    /// the replicas, in order to see their state when the voters are gone.
    String endpointsOf(String user) {
        return user.equals(ROOT) ? clientUrls(Stream.concat(voters().stream(), replicas().stream()))
                : endpoints();
    }

    private String clientUrls(Stream<MemberEntry> selected) {
        return selected.map(member -> member.url(clientPort)).collect(Collectors.joining(","));
    }

    /// The voters in the notation of `--initial-cluster`.
    String peers() {
        return voters().stream().map(member -> member.name() + "=" + member.url(peerPort))
                .collect(Collectors.joining(","));
    }

    /// Where the folder of a member is on its machine.
    Path installedFolder(MemberEntry member) {
        return Path.of(configDir, member.name());
    }

    static String memberFolder(String name) {
        return "members/" + name;
    }

    static String userFolder(String name) {
        return name.equals(ROOT) ? "admin" : "users/" + name;
    }
}
