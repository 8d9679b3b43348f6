package kv.admin.clients;

import java.util.List;
import java.util.Optional;
import kv.admin.cluster.Links;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Inline;
import kv.admin.frame.Visit;
import kv.client.limit.ClientFlood;
import kv.client.local.MissingAnswer;
import kv.client.traffic.ClientTraffic;

/// The console's page `clients`, which shows the load by client. Stateless.
public final class ClientsArea {

    /// The load on the cluster by user, address and key prefix.
    ///
    /// @param flood the client that causes most of a high load; missing if there is none
    /// @param unknown the members whose requests are missing, each with the reason
    record Traffic(Table users, Table addresses, Table prefixes, Optional<Flooding> flood,
            List<String> unknown) {
    }

    /// The users, addresses or prefixes with the most load.
    ///
    /// @param errorPerSecond by how much any load may be undercounted, even that of a name without
    ///     a row, in requests plus KiB
    record Table(List<Row> rows, double errorPerSecond) {
    }

    /// The traffic of one user, address or prefix. All numbers but `watchers` are per second.
    ///
    /// @param busySeconds the time from request to response, of all its calls together
    /// @param user the user of the latest request
    /// @param address the address of the latest request
    record Row(String name, double requests, double receivedBytes, double sentBytes,
            double busySeconds, double errors, long watchers, String user, String address,
            List<String> members) {
    }

    /// A description of a client that floods the cluster, and a limit that would end the flood.
    record Flooding(String sentence, LimitCalls.Rule suggested, @Inline Links links) {
    }

    /// Returns the page's definition with its API calls.
    public Area area() {
        return Area.of("clients", "Clients",
                Call.read("clients", "Returns requests, bytes, time, errors and watchers of all"
                        + " members by user, address and key prefix. Needs the role root.")
                        .returns(Traffic.class, ClientsArea::traffic),
                LimitCalls.list(), LimitCalls.set(), LimitCalls.lift());
    }

    private static Traffic traffic(Visit visit) {
        ClientTraffic clients = ClientTraffic.read(visit.members());
        return new Traffic(table(clients.users()), table(clients.addresses()),
                table(clients.prefixes()),
                ClientFlood.find(clients).map(flood -> new Flooding(flood.verdict().sentence(),
                        LimitCalls.Rule.of(flood.suggestedLimit()),
                        Links.of(flood.verdict().topic()))),
                clients.missingAnswers().stream().map(MissingAnswer::toString).toList());
    }

    private static Table table(ClientTraffic.Table table) {
        return new Table(table.rows().stream().map(row -> new Row(row.name(), row.requests(),
                row.receivedBytes(), row.sentBytes(), row.busySeconds(), row.errors(),
                row.watchers(), row.user(), row.address(), row.members())).toList(),
                table.maxLoadUndercount());
    }
}
