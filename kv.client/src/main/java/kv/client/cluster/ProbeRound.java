package kv.client.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.Member;
import kv.api.service.ClientCall;
import kv.api.spi.client.ClientSession;
import kv.client.call.Caller;
import kv.net.WaitingThreads;

/// One [MemberProbe] of each address of a cluster. Immutable.
///
/// @param probes by address, in the order of preference
record ProbeRound(Map<String, MemberProbe> probes) {

    /// Stands for whichever endpoint the session uses.
    static final String ANY_ENDPOINT = "the endpoint";
    /// The id with which etcd's gRPC proxies list themselves in place of the members.
    static final long PROXY_ID = 0;

    /// Probes all addresses in parallel, and waits for them.
    static ProbeRound read(
            ClientSession session, List<String> addresses, Supplier<ClientCall> call) {
        Map<String, CompletableFuture<MemberProbe>> asked = new LinkedHashMap<>();
        for (String address : addresses) {
            Supplier<Caller> server = () -> new Caller(address.equals(ANY_ENDPOINT)
                    ? session.services() : session.servicesOf(address), call);
            asked.computeIfAbsent(address, absent -> CompletableFuture.supplyAsync(
                    () -> probe(session, address, server), WaitingThreads::start));
        }
        Map<String, MemberProbe> probes = new LinkedHashMap<>();
        asked.forEach((address, probe) -> probes.put(address, probe.join()));
        return new ProbeRound(probes);
    }

    private static MemberProbe probe(
            ClientSession session, String address, Supplier<Caller> server) {
        MemberProbe probe = MemberProbe.read(server);
        return probe.failure()
                .filter(failure -> ClientSession.UNVERIFIED.equals(failure.getMessage()))
                .flatMap(withheld -> new PublicStatus(session, address).probe()).orElse(probe);
    }

    /// The first address at which a member itself has responded.
    Optional<String> addressOf(long memberId) {
        return probes.keySet().stream().filter(address -> probes.get(address).isFrom(memberId))
                .findFirst();
    }

    /// The answers of a member itself, at whichever address.
    Optional<MemberProbe> from(long memberId) {
        return addressOf(memberId).map(probes::get);
    }

    /// The addresses that have listed their members, grouped by the ids in the list. There is one
    /// group if all agree.
    Map<Set<Long>, List<String>> addressesByMemberIds() {
        Map<Set<Long>, List<String>> groups = new LinkedHashMap<>();
        probes.forEach((address, probe) -> probe.members().ifPresent(list -> groups.computeIfAbsent(
                list.getMembersList().stream().map(Member::getID).collect(Collectors.toSet()),
                absent -> new ArrayList<>()).add(address)));
        groups.remove(Set.of(PROXY_ID));
        return groups;
    }

    /// Describes each different list of members, such as `http://a:2379 lists m1, m2`.
    List<String> describeLists() {
        return addressesByMemberIds().values().stream().map(List::getFirst)
                .map(address -> address + " lists " + probes.get(address).members().orElseThrow()
                        .getMembersList().stream().map(ProbeRound::describe).sorted()
                        .collect(Collectors.joining(", "))).toList();
    }

    /// With the id, because members of different clusters may have the same name.
    private static String describe(Member member) {
        return (member.getName() + " (" + Long.toHexString(member.getID()) + ")").strip();
    }
}
