package kv.shell.command;

import java.util.List;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.DowngradeRequest.DowngradeAction;
import kv.api.pb.etcdserverpb.DowngradeResponse;
import kv.api.service.MaintenanceService;
import kv.client.safety.GraveAction;
import kv.shell.session.ConfirmationPrompt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `downgrade validate | enable | cancel`, which prepares a cluster for members of the
/// previous version.
@Command(name = "downgrade", description = "Prepares a cluster for members of an older version.",
        synopsisSubcommandLabel = "COMMAND")
final class DowngradeCommand {

    private final Kvsh kvsh;

    DowngradeCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Command(name = "validate", description = "Checks whether the cluster can be downgraded.")
    int validate(@Parameters(arity = "0..*", paramLabel = "VERSION") List<String> arguments) {
        return call(DowngradeAction.VALIDATE, "validate", version(arguments));
    }

    @Command(name = "enable", description = "Allows members of that version to join.")
    int enable(@Parameters(arity = "0..*", paramLabel = "VERSION") List<String> arguments,
            @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP) boolean meant) {
        kvsh.confirm(meant, GraveAction.ENABLE_DOWNGRADE, version(arguments));
        return call(DowngradeAction.ENABLE, "enable", version(arguments));
    }

    @Command(name = "cancel", description = "Ends a downgrade.")
    int cancel(@Parameters(arity = "0..*", hidden = true) List<String> arguments) {
        return call(DowngradeAction.CANCEL, "cancel", "");
    }

    private static String version(List<String> arguments) {
        if (arguments == null || arguments.isEmpty()) {
            throw Kvsh.badArguments("TARGET_VERSION not provided");
        }
        if (arguments.size() > 1) {
            throw Kvsh.badArguments("too many arguments");
        }
        if (arguments.getFirst().isEmpty()) {
            throw Kvsh.badArguments("target version not provided");
        }
        return arguments.getFirst();
    }

    private int call(DowngradeAction action, String name, String version) {
        DowngradeRequest request =
                DowngradeRequest.newBuilder().setAction(action).setVersion(version).build();
        DowngradeResponse answer = kvsh.connection().call(MaintenanceService.class,
                (service, call, reply) -> service.downgrade(call, request, reply));
        kvsh.format().changed("Downgrade " + name + " success, cluster version "
                + answer.getVersion(), answer);
        return 0;
    }
}
