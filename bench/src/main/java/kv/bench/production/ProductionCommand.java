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
    private Set<Group> only;

    @Mixin
    private Contest contest;

    @Mixin
    private ApiTrial api;

    @Mixin
    private StartTrial start;

    @Mixin
    private RequestsTrial requests;

    @Mixin
    private FailoverTrial failover;

    @Mixin
    private MemberTrial member;

    @Mixin
    private ShellTrial shell;

    @Spec
    private CommandSpec spec;

    private final Set<Group> groups = EnumSet.allOf(Group.class);
    private final List<Contest.Trial> trials = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (only != null) {
            groups.retainAll(only);
            if (only.contains(Group.APISERVER) && !api.possible()) {
                throw new IllegalArgumentException("the group apiserver needs --kube-apiserver");
            }
        }
        // The trials whose times depend on a warm client come after those that measure CPU time.
        add(RequestsTrial.GROUPS, site -> requests.run(site, groups));
        add(List.of(Group.START), start::firstWrite);
        add(List.of(Group.FRESH), new FreshClusterTrial()::run);
        add(List.of(Group.FAILOVER), failover::killedLeader);
        add(List.of(Group.SILENT), failover::silentLeader);
        add(MemberTrial.GROUPS, site -> member.run(site, groups));
        add(List.of(Group.LIST), member::list);
        add(List.of(Group.WATCHERS), member::watchers);
        add(List.of(Group.SHELL), shell::run);
        if (api.possible()) {
            add(List.of(Group.APISERVER), api::run);
        }
        add(List.of(Group.RESTART), start::restart);
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), trials);
    }

    private void add(List<Group> measured, Site.Trial trial) {
        if (!Collections.disjoint(groups, measured)) {
            trials.add(Site.of(trial));
        }
    }
}
