package kv.daemon.init;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The settings given to `kvd init`, saved in `cluster.json` for its later subcommands. Immutable.
///
/// @param token the initial cluster token, which distinguishes clusters with the same members
/// @param configDir the parent directory of each member's installed folder
/// @param dataDir the parent directory of each member's data directory
record ClusterSettings(String token, int clientPort, int peerPort, int consolePort,
        String configDir, String dataDir, List<MemberAddress> members) {

    private static final Gson JSON = new GsonBuilder().setPrettyPrinting()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_DASHES).create();
    private static final int MAX_PORT = 65_535;

    static ClusterSettings read(Path file) throws IOException {
        try {
            var settings = JSON.fromJson(Files.readString(file), ClusterSettings.class);
            if (settings == null || settings.members() == null) {
                throw new JsonParseException("it lists no members");
            }
            return settings;
        } catch (JsonParseException damaged) {
            throw new InitRefusal(file + " is damaged: " + damaged.getMessage());
        }
    }

    String json() {
        return JSON.toJson(this) + "\n";
    }

    /// @throws InitRefusal if a port is invalid, or the member's name or host is taken
    ClusterSettings with(MemberAddress added) {
        if (IntStream.of(clientPort, peerPort, consolePort).filter(port -> port > 0
                && port <= MAX_PORT).distinct().count() < 3) {
            throw new InitRefusal("the three ports must differ, and lie between 1 and " + MAX_PORT);
        }
        for (MemberAddress member : members) {
            if (member.name().equalsIgnoreCase(added.name())
                    || member.url(peerPort).equalsIgnoreCase(added.url(peerPort))) {
                throw new InitRefusal("each member needs a name and a first host of its own, and "
                        + member.name() + " has " + member.hosts().getFirst() + ". A new member"
                        + " on the host of a removed one needs --replaces");
            }
        }
        return withMembers(Stream.concat(members.stream(), Stream.of(added)));
    }

    ClusterSettings without(String name) {
        if (members.size() < 2 || members.stream().noneMatch(one -> one.name().equals(name))) {
            throw new InitRefusal(name + " is no member that another can replace");
        }
        return withMembers(members.stream().filter(one -> !one.name().equals(name)));
    }

    private ClusterSettings withMembers(Stream<MemberAddress> others) {
        return new ClusterSettings(
                token, clientPort, peerPort, consolePort, configDir, dataDir, others.toList());
    }

    /// Maps each member to a text, and joins the texts with commas.
    String joinMembers(Function<MemberAddress, String> text) {
        return members.stream().map(text).collect(Collectors.joining(","));
    }

    String endpoints() {
        return joinMembers(member -> member.url(clientPort));
    }

    /// Where the folder of a member is on its machine.
    Path installedFolder(MemberAddress member) {
        return Path.of(configDir, member.name());
    }
}
