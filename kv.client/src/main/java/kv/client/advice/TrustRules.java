package kv.client.advice;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.LostRevocations;
import kv.api.report.TrustReport.Port;
import kv.api.report.TrustReport.Revocations;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;

/// Rules that compare whom the members admit, and that report lost revocations. All findings are
/// warnings. Stateless.
final class TrustRules {

    private static final List<String> PORTS =
            List.of(TrustReport.CLIENT, TrustReport.PEER, TrustReport.CONSOLE);
    private static final int SHOWN_DIGITS = 8;
    private static final int MAX_SHOWN_AUTHORITIES = 3;
    private static final String COPY_LIST = "Copy the newest revocation list (CRL) to every member."
            + " A member needs a restart only if its flag for the list is new.";

    /// One port of one member.
    private record MemberPort(String member, Port port) {

        String withAuthorityFile() {
            String file = port.authorities().file();
            return file.isEmpty() ? member : member + " (" + file + ")";
        }

        String withRevocationFile() {
            String file = port.revocations().file();
            return member + " (" + (file.isEmpty() ? "no --" + port.name() + "-crl-file" : file)
                    + ")";
        }
    }

    private TrustRules() {
    }

    static Stream<Advice> differentRequirements(Evidence evidence) {
        List<Advice> found = new ArrayList<>();
        for (String name : List.of(TrustReport.CLIENT, TrustReport.PEER)) {
            List<String> open = reports(evidence).stream()
                    .filter(member -> comparablePort(member.getValue(), name).isEmpty())
                    .map(Map.Entry::getKey).toList();
            if (!open.isEmpty() && !comparablePorts(evidence, name).isEmpty()) {
                String prefix = name.equals(TrustReport.PEER) ? "--peer-" : "--";
                found.add(warning("Other members require a certificate at the " + name + " port,"
                        + " but these members do not: " + String.join(", ", open),
                        "Give every member " + prefix + "trusted-ca-file and " + prefix
                                + "client-cert-auth, in a rolling restart."));
            }
        }
        return found.stream();
    }

    static Stream<Advice> differentAuthorities(Evidence evidence) {
        List<Advice> found = new ArrayList<>();
        for (String name : PORTS) {
            List<MemberPort> ports = comparablePorts(evidence, name);
            if (differ(ports, port -> port.authorities().digests())) {
                found.add(warning("Members trust different CAs at the " + name + " port: "
                        + groups(ports, TrustRules::authorities, MemberPort::withAuthorityFile),
                        "Copy the current CA file to every member. During a CA rotation, do that"
                                + " before the next step."));
            }
        }
        return found.stream();
    }

    static Stream<Advice> differentRevocations(Evidence evidence) {
        List<Advice> found = new ArrayList<>();
        for (String name : List.of(TrustReport.CLIENT, TrustReport.PEER)) {
            List<MemberPort> ports = comparablePorts(evidence, name);
            if (differ(ports, port -> port.revocations().digest())) {
                found.add(warning("Members have different revocation lists at the " + name
                        + " port, so a revoked certificate may still work: "
                        + missingRevocations(ports), COPY_LIST));
            }
        }
        return found.stream();
    }

    /// Names the members that lack a revocation of another member, even if they are the majority.
    /// A long list is not reported in full, so all members are named then.
    private static String missingRevocations(List<MemberPort> ports) {
        Set<String> all = new HashSet<>();
        for (MemberPort one : ports) {
            Revocations list = one.port().revocations();
            if (list.serials().size() < list.count()) {
                return groups(ports, TrustRules::revocations, MemberPort::withRevocationFile);
            }
            all.addAll(list.serials());
        }
        List<String> parts = new ArrayList<>();
        for (MemberPort one : ports) {
            int missingCount = all.size() - one.port().revocations().count();
            if (missingCount > 0) {
                parts.add(one.withRevocationFile() + " lacks " + missingCount
                        + (missingCount == 1 ? " revocation" : " revocations"));
            }
        }
        return String.join("; ", parts);
    }

    /// The advice has no command to paste, because accepting the loss is seldom the right step.
    static Stream<Advice> lostRevocations(Evidence evidence) {
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, TrustReport> member : reports(evidence)) {
            for (LostRevocations loss : member.getValue().lostRevocations()) {
                parts.add(member.getKey() + " lost " + loss.describe());
            }
        }
        if (parts.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(Advice.of(Advice.Level.WARNING, "Revocations have disappeared from the"
                + " lists: " + String.join("; ", parts) + ".",
                "A member that has not seen them would admit these certificates."
                        + " Install the newest revocation list (CRL). If an old copy of the folder"
                        + " of kvd init was used, see Keep one working copy in docs/security.md."
                        + " Only if the change is intended, run kvsh auth "
                        + TrustReport.ACCEPT_CALL + ".", Topic.LOST_REVOCATIONS));
    }

    /// If all members got the same invalid list, no comparison shows that the list has no effect.
    static Stream<Advice> unusableFiles(Evidence evidence) {
        Set<String> parts = new TreeSet<>();
        for (Map.Entry<String, TrustReport> member : reports(evidence)) {
            for (Port port : member.getValue().ports()) {
                port.failures().forEach(failure -> parts.add(member.getKey() + ": " + failure));
            }
        }
        if (parts.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(warning("A changed TLS file cannot be used, so its previous content stays"
                + " in use: " + String.join("; ", parts),
                "Copy the file again, and check that the member may read the file. Do not restart"
                        + " the member before that, because the start would fail."));
    }

    /// Whether a member gives no report, although that member or another may require certificates.
    static boolean isUnchecked(Evidence evidence, MemberView member) {
        if (evidence.findings().trust().containsKey(member.id())) {
            return false;
        }
        return !comparablePorts(evidence, TrustReport.CLIENT).isEmpty()
                || !comparablePorts(evidence, TrustReport.PEER).isEmpty()
                || member.clientUrls().stream().anyMatch(url -> url.startsWith("https:"));
    }

    /// The reports with their members' names, sorted by name. Names need not be unique.
    private static List<Map.Entry<String, TrustReport>> reports(Evidence evidence) {
        List<Map.Entry<String, TrustReport>> reports = new ArrayList<>();
        for (MemberView member : evidence.view().members()) {
            TrustReport report = evidence.findings().trust().get(member.id());
            if (report != null) {
                reports.add(Map.entry(member.shownName(), report));
            }
        }
        reports.sort(Map.Entry.comparingByKey());
        return reports;
    }

    private static List<MemberPort> comparablePorts(Evidence evidence, String name) {
        List<MemberPort> ports = new ArrayList<>();
        for (Map.Entry<String, TrustReport> member : reports(evidence)) {
            comparablePort(member.getValue(), name)
                    .ifPresent(port -> ports.add(new MemberPort(member.getKey(), port)));
        }
        return ports;
    }

    private static Optional<Port> comparablePort(TrustReport report, String name) {
        return report.port(name).filter(Port::requiresCertificate);
    }

    private static boolean differ(List<MemberPort> ports, Function<Port, Object> content) {
        return ports.stream().map(MemberPort::port).map(content).distinct().count() > 1;
    }

    /// Lists each content once, followed by the members that have the content.
    private static String groups(List<MemberPort> ports, Function<Port, String> content,
            Function<MemberPort, String> member) {
        Map<String, String> members = new LinkedHashMap<>();
        for (MemberPort one : ports) {
            members.merge(content.apply(one.port()), member.apply(one),
                    (earlier, next) -> earlier + ", " + next);
        }
        return members.entrySet().stream().map(group -> group.getKey() + " at " + group.getValue())
                .collect(Collectors.joining("; "));
    }

    private static String authorities(Port port) {
        List<String> digests = port.authorities().digests();
        if (digests.isEmpty()) {
            return "the system's CAs";
        }
        if (digests.size() > MAX_SHOWN_AUTHORITIES) {
            byte[] all = String.join(",", digests).getBytes(StandardCharsets.UTF_8);
            return digests.size() + " CAs with the digest " + shorten(TrustReport.digest(all));
        }
        return digests.stream().map(digest -> "CA " + shorten(digest))
                .collect(Collectors.joining(" and "));
    }

    private static String revocations(Port port) {
        return port.revocations().count() + " revoked with the digest "
                + shorten(port.revocations().digest());
    }

    private static String shorten(String digest) {
        return digest.substring(0, Math.min(digest.length(), SHOWN_DIGITS));
    }

    private static Advice warning(String finding, String remedy) {
        return Advice.of(Advice.Level.WARNING, finding + ".", remedy, Topic.TRUST);
    }
}
