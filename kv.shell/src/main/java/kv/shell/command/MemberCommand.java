package kv.shell.command;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberPromoteResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MemberUpdateResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClusterService;
import kv.client.safety.GraveAction;
import kv.client.safety.PeerSchemeCheck;
import kv.shell.flags.ConsistencyOption;
import kv.shell.session.ConfirmationPrompt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `member list | add | remove | update | promote`, which manages the members of the
/// cluster.
@Command(name = "member", description = "Manages the members of the cluster.",
        synopsisSubcommandLabel = "COMMAND")
final class MemberCommand {

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);
    private static final String FORCE_HELP = "accept an http peer URL although all members use TLS";

    private final Kvsh kvsh;

    MemberCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Command(name = "list", description = "Lists all members.")
    int list(@Option(names = "--consistency", paramLabel = "l|s", defaultValue = "l",
            description = "linearizable, or serializable from one member")
            String consistency) {
        kvsh.format().members(members(!ConsistencyOption.serializable(consistency)));
        return 0;
    }

    private MemberListResponse members(boolean linearizable) {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(linearizable).build();
        return kvsh.connection().call(ClusterService.class,
                (service, call, reply) -> service.memberList(call, request, reply));
    }

    @Command(name = "add", description = "Adds a member and prints how to start it.")
    int add(@Parameters(arity = "0..*", paramLabel = "NAME") List<String> arguments,
            @Option(names = "--peer-urls", paramLabel = "URL,...",
                    description = "peer URLs of the member") String peerUrls,
            @Option(names = "--learner", description = "add it without a vote") boolean learner,
            @Option(names = "--force", description = FORCE_HELP) boolean force,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        String name = name(arguments);
        List<String> urls = urls(peerUrls);
        requireTls(urls, force);
        if (!meant && kvsh.interactive()) {
            kvsh.confirm(false, learner ? GraveAction.ADD_LEARNER
                    : GraveAction.addingVoterTo(kvsh.cluster(STATUS_TIMEOUT)), name);
        }
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addAllPeerURLs(urls).setIsLearner(learner).build();
        MemberAddResponse answer = kvsh.connection().call(ClusterService.class,
                (service, call, reply) -> service.memberAdd(call, request, reply));
        kvsh.format().changed(sentence(answer.getMember().getID(),
                answer.getMember().getIsLearner() ? "added as learner to" : "added to",
                answer.getHeader()), answer);
        if (kvsh.format().name().equals("simple")) {
            printStart(name, peerUrls, answer);
        }
        return 0;
    }

    /// A member without TLS could not talk to the others, and would still count for the quorum.
    private void requireTls(List<String> urls, boolean force) {
        if (!force && PeerSchemeCheck.hasPlainUrl(urls)
                && PeerSchemeCheck.lacksTls(urls, members(false).getMembersList())) {
            throw Kvsh.badArguments(PeerSchemeCheck.ADVICE + " --force accepts one without TLS.");
        }
    }

    /// Prints the environment variables with which the new member must be started.
    private void printStart(String name, String peerUrls, MemberAddResponse answer) {
        String cluster = answer.getMembersList().stream()
                .flatMap(member -> member.getPeerURLsList().stream().map(url ->
                        (member.getID() == answer.getMember().getID() ? name : member.getName())
                                + "=" + url))
                .collect(Collectors.joining(","));
        PrintStream out = kvsh.streams().out();
        out.println();
        out.println("ETCD_NAME=\"" + name + "\"");
        out.println("ETCD_INITIAL_CLUSTER=\"" + cluster + "\"");
        out.println("ETCD_INITIAL_ADVERTISE_PEER_URLS=\"" + peerUrls + "\"");
        out.println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    @Command(name = "remove", description = "Removes a member permanently.")
    int remove(@Parameters(arity = "0..*", paramLabel = "MEMBER") List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        MemberArgument member = only(arguments);
        kvsh.confirm(meant, GraveAction.REMOVE_MEMBER, member);
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(member.id()).build();
        MemberRemoveResponse answer = kvsh.connection().call(ClusterService.class,
                (service, call, reply) -> service.memberRemove(call, request, reply));
        kvsh.format().changed(
                sentence(request.getID(), "removed from", answer.getHeader()), answer);
        return 0;
    }

    @Command(name = "update", description = "Changes the peer URLs of a member.")
    int update(@Parameters(arity = "0..*", paramLabel = "MEMBER") List<String> arguments,
            @Option(names = "--peer-urls", paramLabel = "URL,...",
                    description = "peer URLs of the member") String peerUrls,
            @Option(names = "--force", description = FORCE_HELP) boolean force,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        MemberArgument member = only(arguments);
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(member.id()).addAllPeerURLs(urls(peerUrls)).build();
        requireTls(request.getPeerURLsList(), force);
        kvsh.confirm(meant, GraveAction.CHANGE_PEER_URLS, member, peerUrls);
        MemberUpdateResponse answer = kvsh.connection().call(ClusterService.class,
                (service, call, reply) -> service.memberUpdate(call, request, reply));
        kvsh.format().changed(
                sentence(request.getID(), "updated in", answer.getHeader()), answer);
        return 0;
    }

    @Command(name = "promote", description = "Promotes a learner to a voting member.")
    int promote(@Parameters(arity = "0..*", paramLabel = "MEMBER") List<String> arguments) {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(only(arguments).id()).build();
        MemberPromoteResponse answer = kvsh.connection().call(ClusterService.class,
                (service, call, reply) -> service.memberPromote(call, request, reply));
        kvsh.format().changed(
                sentence(request.getID(), "promoted in", answer.getHeader()), answer);
        return 0;
    }

    private static String name(List<String> arguments) {
        if (arguments == null || arguments.isEmpty()) {
            throw Kvsh.badArguments("member name not provided");
        }
        if (arguments.size() > 1) {
            throw Kvsh.badArguments("too many arguments" + arguments.stream()
                    .filter(argument -> argument.toLowerCase(Locale.ROOT).startsWith("http"))
                    .map(url -> ", did you mean --peer-urls=" + url)
                    .collect(Collectors.joining()));
        }
        return arguments.getFirst();
    }

    private static List<String> urls(String peerUrls) {
        if (peerUrls == null || peerUrls.isEmpty()) {
            throw Kvsh.badArguments("member peer urls not provided");
        }
        return List.of(peerUrls.split(",", -1));
    }

    private static String sentence(long id, String what, ResponseHeader header) {
        return String.format("Member %16x %s cluster %16x", id, what, header.getClusterId());
    }

    /// Finds the member, which must be the only argument.
    private MemberArgument only(List<String> arguments) {
        if (arguments == null || arguments.size() != 1) {
            throw Kvsh.badArguments("member ID is not provided");
        }
        return MemberArgument.resolve(
                kvsh, arguments.getFirst(), "bad member ID arg (%s), expecting ID in Hex");
    }
}
