package kv.daemon.init;

import static kv.daemon.init.ClusterDescription.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.daemon.init.IssuedCertificates.Step;
import kv.daemon.init.MemberEntry.FirstStart;
import kv.server.flags.FileLines;

/// What each command changes in the description. Each method adds the operator's steps to the
/// procedure, and returns the text that precedes the steps.
///
/// @param sameLastChange the folder's last change, if the same command has made it
record ClusterChanges(ClusterDescription cluster, CertificateIssuer issuer, ShellCommands shell,
        Procedure procedure, Optional<LastChange> sameLastChange) {

    private MemberSteps memberSteps() {
        return new MemberSteps(shell, procedure);
    }

    private CertificateSteps certificateSteps() {
        return new CertificateSteps(shell, procedure);
    }

    String found() throws IOException, GeneralSecurityException {
        var start = new FirstStart(cluster.peers(), "", false);
        cluster.members().replaceAll(member -> member.with(start));
        issuer.createAuthorities();
        // The operator's own authority may have signed certificates that BoringSSL refuses.
        if (!issuer.authorities().areMadeByInit(cluster.issued().signingGeneration())) {
            return memberSteps().founding();
        }
        cluster.settings().put("tls-provider", "boringssl");
        return memberSteps().founding() + memberSteps().boringSslNotice();
    }

    String member(MemberEntry member, Optional<String> replaced)
            throws IOException, GeneralSecurityException {
        Optional<MemberEntry> former = cluster.member(member.name());
        if (replaced.isEmpty() && former.isPresent()) {
            return changeHosts(former.get(), member);
        }
        boolean replica = member.isReplica()
                || replaced.flatMap(cluster::member).filter(MemberEntry::isReplica).isPresent();
        boolean usedName = cluster.issued().latest(member.name(), CertificateRole.PEER).isPresent();
        String removal = replaced.isEmpty() ? "" : removeMember(replaced.get());
        cluster.add(member.asReplica(replica)
                .with(new FirstStart("", cluster.endpoints(), former.isPresent())));
        if (replica) {
            makeRoomForLearner();
        }
        for (CertificateRole role : CertificateRole.OF_MEMBERS) {
            issuer.issueNewKey(member.name(), role);
        }
        return removal + memberSteps().joining(member, usedName);
    }

    /// Replicas are learners, and a voter that joins is a learner at first too.
    private void makeRoomForLearner() {
        int needed = cluster.replicas().size() + 1;
        String limit = cluster.settings().getOrDefault("max-learners", "1");
        if (!limit.matches("\\d{1,18}") || Long.parseLong(limit) < needed) {
            cluster.settings().put("max-learners", Integer.toString(needed));
        }
    }

    /// Leaves the survivor as the only member. Its configuration joins, so that a start without
    /// the recovered data founds no empty cluster.
    String recover(String name) throws IOException, GeneralSecurityException {
        MemberEntry survivor = cluster.member(name).orElseThrow(() -> new InitRefusal(name
                + " is no member. If kvd init has removed it, first run: "
                + shell.init("member " + name + "=HOST")));
        // A repeated command must name the same members, and the same directory for the old data.
        Optional<LastChange> begun =
                sameLastChange.filter(one -> one.before().members().size() > 1);
        List<MemberEntry> others = begun.map(LastChange::before).orElse(cluster).members().stream()
                .filter(member -> !member.name().equals(name)).toList();
        cluster.members().clear();
        cluster.add(survivor.asReplica(false)
                .with(new FirstStart("", survivor.url(cluster.clientPort()), false)));
        issuer.revoke(entry -> !entry.owner().equals(name) && entry.role() != CertificateRole.USER);
        Instant begin = begun.map(LastChange::time).orElse(shell.now());
        return new RecoverySteps(new ShellCommands(shell.root(), cluster, begin), procedure)
                .recovering(survivor, others);
    }

    private String changeHosts(MemberEntry former, MemberEntry member)
            throws IOException, GeneralSecurityException {
        if (member.isReplica() && !former.isReplica()) {
            throw new InitRefusal(member.name() + " is a voter. To let it join again as a replica,"
                    + " without its data, add --replaces " + member.name());
        }
        if (former.hosts().equals(member.hosts())) {
            throw new InitRefusal(member.name() + " has these hosts already. If it has lost its"
                    + " data or has not joined in time, add --replaces " + member.name());
        }
        int place = cluster.members().indexOf(former);
        cluster.members().remove(place);
        cluster.add(member.asReplica(former.isReplica()).with(former.firstStart()));
        cluster.members().add(place, cluster.members().removeLast());
        // Members that have not started yet must find the new address.
        int peerPort = cluster.peerPort();
        int clientPort = cluster.clientPort();
        cluster.members().replaceAll(one -> one.with(new FirstStart(
                one.firstStart().founders().replace(former.name() + "=" + former.url(peerPort),
                        member.name() + "=" + member.url(peerPort)),
                one.firstStart().join().replace(former.url(clientPort), member.url(clientPort)),
                one.firstStart().replaces())));
        issuer.renew(member.name(), CertificateRole.SERVER);
        issuer.renew(member.name(), CertificateRole.PEER);
        return former.url(peerPort).equals(member.url(peerPort)) ? ""
                : memberSteps().moving(former, member);
    }

    String removeMember(String name) throws IOException, GeneralSecurityException {
        MemberEntry member = cluster.member(name).orElseThrow(() -> new InitRefusal(
                name + " is no member; kvd init revoke shuts out a user or a former member"));
        if (cluster.members().size() == 1) {
            throw new InitRefusal(name + " is the only member. Add another one first; if its data"
                    + " is lost, see kvd init restore");
        }
        if (cluster.voters().equals(List.of(member))) {
            throw new InitRefusal(name + " is the only voter. Add another voter first; if its data"
                    + " is lost, run kvd init recover with the name of a replica");
        }
        cluster.members().remove(member);
        issuer.revoke(entry -> entry.owner().equals(name) && entry.role() != CertificateRole.USER);
        return memberSteps().removing(member) + certificateSteps().uncertainty();
    }

    String addUser(String name) throws IOException, GeneralSecurityException {
        ClusterDescription.requireUserName(name);
        Path folder = shell.root().resolve(ClusterDescription.userFolder(name));
        if (cluster.users().stream().anyMatch(name::equalsIgnoreCase) && Files.exists(folder)) {
            throw new InitRefusal(folder + " exists; kvd init renew renews its certificate, and"
                    + " kvd init revoke shuts its key out");
        }
        boolean known = !cluster.users().add(name);
        issuer.issueNewKey(name, CertificateRole.USER);
        return certificateSteps().newUser(name) + (!known ? ""
                : "The user's old key keeps working until you run: "
                        + shell.init("revoke " + name) + "\n");
    }

    /// A member and `root` cannot do without a key, so [#complete] gives them a new one.
    String revoke(String given) throws IOException, GeneralSecurityException {
        String name = owner(given);
        boolean root = name.equals(ROOT);
        if (!issuer.owners().contains(name) && !hasCertificates(name)) {
            throw new InitRefusal((shell.root() + " has no certificate of " + name
                    + "; kvd init list shows the names.\n"
                    + certificateSteps().uncertainty()).strip());
        }
        issuer.revoke(entry ->
                entry.owner().equals(name) || root && entry.role() == CertificateRole.JOIN);
        if (!root) {
            cluster.users().remove(name);
        }
        return certificateSteps().revoking(name) + certificateSteps().uncertainty();
    }

    /// @param names the members and users; empty for all
    String renew(List<String> names) throws IOException, GeneralSecurityException {
        var lines = new StringBuilder();
        for (String name : names.isEmpty() ? issuer.owners()
                : names.stream().map(this::owner).distinct().toList()) {
            if (issuer.roles(name).isEmpty()) {
                throw new InitRefusal(shell.root() + " has no member or user " + name
                        + ". A revoked name gets a new key from kvd init user or member");
            }
            for (CertificateRole role : issuer.roles(name)) {
                lines.append(CertificateSteps.expiry(shell.root().resolve(role.file(name) + ".pem"),
                        issuer.renew(name, role).certificate(), false));
            }
        }
        return lines + "Members need no restart, and the keys stay the same.\n";
    }

    /// Accepts the name of root's folder for root.
    private String owner(String name) {
        return name.equals("admin") && !hasCertificates(name) ? ROOT : name;
    }

    private boolean hasCertificates(String name) {
        return cluster.issued().all().anyMatch(entry -> entry.owner().equals(name));
    }

    /// @param settings an empty value removes a setting
    String set(Map<String, String> settings) {
        requireUrl(settings.getOrDefault("backup-url", ""));
        // After a rollback, kvd 0.7.0 must still be able to renew and revoke certificates.
        settings.forEach((name, text) ->
                cluster.settings().put(name, FileLines.withoutUnits(name, text)));
        cluster.settings().values().removeIf(String::isEmpty);
        return "The members share these settings: " + cluster.settings().keySet() + "\n";
    }

    /// Only a member's machine knows its plugins, but no plugin takes a URL without a scheme.
    static void requireUrl(String backup) {
        if (!backup.isEmpty() && !backup.matches("(?s)[A-Za-z][A-Za-z0-9+.-]*:.*")) {
            throw new InitRefusal("backup-url must be a URL, such as file:///mnt/backup or"
                    + " s3://BUCKET/PATH");
        }
    }

    /// The step that was taken last can be repeated, and changes nothing then.
    String replaceAuthorities(Step step) throws IOException, GeneralSecurityException {
        IssuedCertificates issued = cluster.issued();
        if (step == issued.nextStep()) {
            issued.takeNextStep();
            if (step == Step.TRUST) {
                issuer.createAuthorities();
            }
        } else if (step != issued.lastStep() || issued.trustedGenerations().getLast() == 1) {
            throw new InitRefusal("the steps are trust, issue and drop. "
                    + certificateSteps().next(issued.nextStep()).strip());
        }
        return certificateSteps().after(step);
    }

    /// Restores the rules that hold after every command.
    String complete() throws IOException, GeneralSecurityException {
        issuer.issueMissing();
        return makeSoleFounderJoin() + warnOfExpiringAuthority();
    }

    /// With an empty disk, a sole founder would found the grown cluster a second time.
    private String makeSoleFounderJoin() {
        MemberEntry first = cluster.members().getFirst();
        FirstStart start = first.firstStart();
        if (cluster.members().size() == 1 || !start.join().isEmpty()
                || start.founders().contains(",")) {
            return "";
        }
        cluster.members().set(0,
                first.with(new FirstStart(start.founders(), cluster.endpoints(), false)));
        return memberSteps().founderJoins(first);
    }

    private String warnOfExpiringAuthority() throws IOException {
        Instant end = issuer.authorities().certificate("ca",
                cluster.issued().trustedGenerations().getLast()).getNotAfter().toInstant();
        return Duration.between(issuer.now(), end).toDays() > ClusterDescription.DEFAULT_DAYS ? ""
                : "All certificates stop working when the CA expires at " + end
                        + ". Rotate the CA with: kvd init authority\n";
    }
}
