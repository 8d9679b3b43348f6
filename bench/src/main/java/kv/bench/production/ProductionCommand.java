package kv.bench.production;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench production`, which compares servers with TLS and data on a disk.
@Command(
        name = "production",
        description = "Compares kvd with a peer as they run in production: three"
                + " members, client and peer TLS, a disk, and light loads.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnDisk.class,
        sortOptions = false,
        showDefaultValues = true)
public final class ProductionCommand implements Callable<Integer> {

    @Option(names = "--only", split = ",", paramLabel = "GROUP",
            description = "${COMPLETION-CANDIDATES}, separated by commas.")
    private Set<MeasureGroup> only;

    @Mixin
    private Contest contest;

    @Mixin
    private ApiServerTrial api;

    @Mixin
    private StartTrial start;

    @Mixin
    private RequestsTrial requests;

    @Mixin
    private FailoverTrial failover;

    @Mixin
    private SingleMemberTrial member;

    @Mixin
    private ShellTrial shell;

    @Spec
    private CommandSpec spec;

    private final Set<MeasureGroup> groups = EnumSet.allOf(MeasureGroup.class);
    private final List<Contest.Trial> trials = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (only != null) {
            groups.retainAll(only);
            if (only.contains(MeasureGroup.APISERVER) && !api.hasBinary()) {
                throw new IllegalArgumentException("the group apiserver needs --kube-apiserver");
            }
        }
        // The trials whose times depend on a warm client come after those that measure CPU time.
        add(RequestsTrial.GROUPS, env -> requests.run(env, groups));
        add(List.of(MeasureGroup.START), start::measureFirstWrite);
        add(List.of(MeasureGroup.FRESH), new FreshClusterTrial()::run);
        add(List.of(MeasureGroup.FAILOVER), failover::measureKilledLeader);
        add(List.of(MeasureGroup.SILENT), failover::measureSilentLeader);
        add(SingleMemberTrial.GROUPS, env -> member.run(env, groups));
        add(List.of(MeasureGroup.LIST), member::measureLargeList);
        add(List.of(MeasureGroup.WATCHERS), member::measureIdleWatchers);
        add(List.of(MeasureGroup.SHELL), shell::run);
        if (api.hasBinary()) {
            add(List.of(MeasureGroup.APISERVER), api::run);
        }
        add(List.of(MeasureGroup.RESTART), start::measureCrashRestart);
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), trials);
    }

    private void add(List<MeasureGroup> measured, TrialEnvironment.Trial trial) {
        if (!Collections.disjoint(groups, measured)) {
            trials.add(TrialEnvironment.asContestTrial(trial));
        }
    }
}
