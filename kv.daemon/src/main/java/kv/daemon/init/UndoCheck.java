package kv.daemon.init;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.Member;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.Port;
import kv.daemon.init.ClusterProbe.Answer;
import kv.daemon.init.IssuedCertificates.Entry;

/// Decides from the members' answers whether a change can still be undone. Settings and additional
/// certificates can always be replaced again. A change of the member list cannot, and a key that a
/// member has shut out must stay shut out.
///
/// @param before the description that the undo would bring back
record UndoCheck(
        ClusterDescription before, ClusterDescription present, AuthorityFolder authorities) {

    static final String IGNORE_FLAG = "--ignore-unreachable";

    boolean needsAnswers() {
        return readmitsKeys() || !before.members().equals(present.members());
    }

    boolean readmitsKeys() {
        return !readmitted().isEmpty() || readmitsAuthorities();
    }

    /// The certificates that the change has revoked.
    List<Entry> readmitted() {
        Set<Entry> unchanged = before.issued().all().collect(Collectors.toSet());
        return present.issued().all()
                .filter(entry -> entry.isRevoked() && !unchanged.contains(entry)).toList();
    }

    boolean readmitsAuthorities() {
        return !present.issued().trustedGenerations()
                .containsAll(before.issued().trustedGenerations());
    }

    /// @return how the cluster uses the change; empty if no answer shows a use
    Optional<String> findUse(List<Answer> answers) throws IOException {
        for (Answer answer : answers) {
            for (Port port : answer.trust().map(TrustReport::ports).orElse(List.of())) {
                if (!port.name().equals(TrustReport.CONSOLE) && shutsOut(port)) {
                    return Optional.of(answer.member().name() + " already refuses the keys that an"
                            + " undo would admit again");
                }
            }
        }
        return answers.stream().flatMap(answer -> answer.list().stream())
                .flatMap(list -> findChangedMember(list.getMembersList()).stream()).findFirst();
    }

    private boolean shutsOut(Port port) throws IOException {
        String authority = MemberFilesCheck.authority(port);
        if (readmitsAuthorities()) {
            return !port.authorities().digests().contains(TrustReport.digest(authorities
                    .certificate(authority, before.issued().trustedGenerations().getFirst())));
        }
        // The lists of kvd init only grow, and a report has only a part of a long list.
        return !readmitted().isEmpty()
                && port.revocations().count() > before.issued().revoked(authority).size();
    }

    private Optional<String> findChangedMember(List<Member> listed) {
        for (MemberEntry member : present.members()) {
            // A member publishes its client URL when it starts.
            String url = member.url(present.clientPort());
            if (isNewOrMoved(member) && listed.stream().anyMatch(entry ->
                    entry.getName().equals(member.name())
                            && entry.getClientURLsList().contains(url))) {
                return Optional.of(member.name() + " has already run at " + url);
            }
        }
        Set<String> revoked = readmitted().stream()
                .filter(entry -> entry.role() == CertificateRole.PEER).map(Entry::owner)
                .collect(Collectors.toSet());
        List<MemberEntry> dropped =
                before.members().stream().filter(one -> revoked.contains(one.name())).toList();
        // A recovery drops its members all at once, and some of them may never have joined.
        boolean stillListed = dropped.stream().anyMatch(one -> listed.stream()
                .anyMatch(entry -> entry.getPeerURLsList().contains(one.url(before.peerPort()))));
        return stillListed ? Optional.empty() : dropped.stream().findFirst()
                .map(one -> "the cluster does not list " + one.name() + " any more");
    }

    private boolean isNewOrMoved(MemberEntry member) {
        return before.member(member.name())
                .filter(former -> former.hosts().getFirst().equals(member.hosts().getFirst()))
                .isEmpty();
    }

    /// The members whose missing answers could hide a use that makes an undo dangerous: the undo
    /// would admit keys again, drop a member that has joined, or lead to the start of a moved
    /// member's outdated data.
    List<String> unconfirmed(List<Answer> answers) {
        List<Answer> known = answers.stream()
                .filter(answer -> before.member(answer.member().name()).isPresent()).toList();
        boolean unknownList = answers.stream().anyMatch(answer -> isNewOrMoved(answer.member()))
                && answers.stream().allMatch(answer -> answer.access().isEmpty());
        return known.stream()
                .filter(answer -> answer.trust().isEmpty() && (unknownList || readmitsKeys()))
                .map(answer -> answer.member().name()).toList();
    }
}
