package kv.shell.command;

import java.util.List;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.service.LeaseService;
import kv.client.leases.LeaseSeconds;
import kv.client.safety.GraveAction;
import kv.shell.flags.LeaseTime;
import kv.shell.report.Counted;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `lease grant | revoke | timetolive | list | keep-alive`, which manages leases.
@Command(name = "lease", description = "Manages leases, which delete their keys when they expire.",
        synopsisSubcommandLabel = "COMMAND")
final class LeaseCommand {

    private static final String BAD_ID = "bad lease ID arg";

    private final Kvsh kvsh;

    LeaseCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Command(name = "grant", description = "Creates a lease that expires after TTL: seconds, or a"
            + " time such as 5m or 1h30m.")
    int grant(@Parameters(arity = "0..*", paramLabel = "TTL") List<String> arguments) {
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder()
                .setTTL(ttl(only(arguments, "lease grant command needs TTL argument")))
                .build();
        try {
            kvsh.format().granted(kvsh.connection().call(LeaseService.class,
                    (service, call, reply) -> service.leaseGrant(call, request, reply)));
        } catch (KvException e) {
            throw failed("grant", e);
        }
        return 0;
    }

    @Command(name = "revoke", description = "Revokes a lease and deletes its keys.")
    int revoke(@Parameters(arity = "0..*", paramLabel = "LEASE") List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP)
            boolean meant) {
        long id = id(arguments, "lease revoke command needs 1 argument");
        if (!meant && kvsh.streams().source() == Kvsh.Source.TERMINAL) {
            confirm(id);
        }
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        LeaseRevokeResponse answer;
        try {
            answer = kvsh.connection().call(LeaseService.class,
                    (service, call, reply) -> service.leaseRevoke(call, request, reply));
        } catch (KvException e) {
            throw failed("revoke", e);
        }
        String sentence = String.format("lease %016x revoked", id);
        if (kvsh.formatName().equals("table")) {
            kvsh.out().println(sentence);
        } else {
            kvsh.format().acknowledged(sentence, answer.getHeader(), answer);
        }
        return 0;
    }

    private void confirm(long id) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build();
        LeaseTimeToLiveResponse lease = kvsh.connection().call(LeaseService.class,
                (service, call, reply) -> service.leaseTimeToLive(call, request, reply));
        if (lease.getKeysCount() > 0) {
            kvsh.confirm(false, GraveAction.REVOKE_LEASE,
                    Counted.keys(lease.getKeysCount(), List.of(lease.getKeys(0))));
        }
    }

    @Command(name = "timetolive", description = "Prints the remaining time of a lease.")
    int timeToLive(@Parameters(arity = "0..*", paramLabel = "LEASE") List<String> arguments,
            @Option(names = "--keys", description = "also print its keys") boolean keys) {
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                .setID(id(arguments, "lease timetolive command needs lease ID as argument"))
                .setKeys(keys)
                .build();
        kvsh.format().timeToLive(kvsh.connection().call(LeaseService.class,
                (service, call, reply) -> service.leaseTimeToLive(call, request, reply)), keys);
        return 0;
    }

    @Command(name = "list", description = "Lists all leases.")
    int list() {
        kvsh.format().leases(kvsh.connection().call(LeaseService.class, (service, call, reply) ->
                service.leaseLeases(call, LeaseLeasesRequest.getDefaultInstance(), reply)));
        return 0;
    }

    @Command(name = "keep-alive", description = "Renews a lease until it expires or Ctrl-C.")
    int keepAlive(@Parameters(arity = "0..*", paramLabel = "LEASE") List<String> arguments,
            @Option(names = "--once", description = "renew only once") boolean once) {
        long id = id(arguments, "lease keep-alive command needs lease ID as argument");
        try {
            if (new LeaseRenewal(kvsh, id).keep(once)) {
                return 0;
            }
        } catch (KvException e) {
            throw once ? new CommandFailure(ExitCode.BAD_CONNECTION, e.getMessage(), e) : e;
        }
        if (once) {
            throw new CommandFailure(
                    ExitCode.BAD_CONNECTION, "etcdserver: requested lease not found");
        }
        if (kvsh.format().name().equals("simple")) {
            kvsh.streams().out().println(
                    "lease " + String.format("%016x", id) + " expired or revoked.");
        }
        return 0;
    }

    private static long id(List<String> arguments, String complaint) {
        return LeaseIds.parse(only(arguments, complaint), BAD_ID);
    }

    private static String only(List<String> arguments, String complaint) {
        if (arguments == null || arguments.size() != 1) {
            throw Kvsh.badArguments(complaint);
        }
        return arguments.getFirst();
    }

    private static long ttl(String text) {
        String reason = text.matches("[+-]?\\d+") ? "value out of range" : "invalid syntax";
        return LeaseSeconds.parse(text).orElseThrow(() -> Kvsh.badArguments(
                "bad TTL (strconv.ParseInt: parsing \"" + text + "\": " + reason + ")\n"
                        + LeaseTime.ADVICE));
    }

    private static CommandFailure failed(String what, KvException cause) {
        return new CommandFailure(ExitCode.ERROR,
                "failed to " + what + " lease (" + cause.getMessage() + ")", cause);
    }
}
