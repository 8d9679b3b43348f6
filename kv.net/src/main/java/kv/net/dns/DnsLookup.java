package kv.net.dns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import kv.net.HostPort;
import kv.net.WaitingThreads;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// One DNS lookup at the configured name servers. Results are empty if the servers have answered
/// that there are no records. dnsjava is loaded only with this class, so a process that needs only
/// the hosts file never loads it.
///
/// @param port the port of all name servers
/// @param lookupCount the number of earlier lookups, by which the list of servers is rotated
record DnsLookup(DnsSettings settings, int port, int lookupCount) {

    List<InetAddress> addresses(String host) throws LookupFailure {
        return search(host, settings.candidateNames(host), Type.A, Type.AAAA).stream()
                .map(record -> record instanceof ARecord v4 ? v4.getAddress()
                        : ((AAAARecord) record).getAddress()).toList();
    }

    List<String> names(InetAddress address) throws LookupFailure {
        String reverse = ReverseMap.fromAddress(address).toString();
        return search(reverse, List.of(reverse), Type.PTR).stream()
                .map(record -> ((PTRRecord) record).getTarget().toString(true))
                .filter(DomainNames::isValid).toList();
    }

    /// Looks up SRV records, by ascending priority. The target `.`, which means that there is no
    /// such service, is left out.
    List<SrvTarget> services(String name) throws LookupFailure {
        return search(name, settings.candidateNames(name), Type.SRV).stream()
                .map(SRVRecord.class::cast).filter(record -> record.getTarget().labels() > 1)
                .map(record -> new SrvTarget(record.getTarget().toString(true),
                        record.getPort(), record.getPriority(), record.getWeight()))
                .sorted(Comparator.comparingInt(SrvTarget::priority)).toList();
    }

    /// Returns the DNS records of the first candidate name that has any.
    ///
    /// @throws LookupFailure if no candidate has records and a query went unanswered
    private List<Record> search(String name, List<String> candidates, int... types)
            throws LookupFailure {
        Optional<String> failure = Optional.empty();
        for (String candidate : candidates) {
            List<Record> found = new ArrayList<>();
            for (CompletableFuture<List<Record>> answer : askAll(candidate, types)) {
                try {
                    found.addAll(answer.join());
                } catch (CompletionException e) {
                    failure = failure.or(() -> Optional.of(e.getCause().getMessage()));
                }
            }
            if (!found.isEmpty()) {
                return found;
            }
        }
        if (failure.isPresent()) {
            throw LookupFailure.unanswered(name, failure.get());
        }
        return List.of();
    }

    private List<CompletableFuture<List<Record>>> askAll(String name, int... types) {
        Executor executor = settings.queriesSequentially()
                ? Runnable::run : WaitingThreads::start;
        List<CompletableFuture<List<Record>>> answers = new ArrayList<>();
        for (int type : types) {
            Record question = Record.newRecord(Name.fromConstantString(name), type, DClass.IN);
            answers.add(CompletableFuture.supplyAsync(() -> ask(question), executor));
        }
        return answers;
    }

    /// Asks one server after the other until one answers.
    private List<Record> ask(Record question) {
        List<InetAddress> servers = new ArrayList<>(settings.servers());
        Collections.rotate(servers, settings.rotatesServers() ? lookupCount : 0);
        for (int i = 0; ; i++) {
            InetAddress server = servers.get(i % servers.size());
            try {
                return ask(question, server);
            } catch (IOException e) {
                if (i + 1 == settings.attempts() * servers.size()) {
                    throw new UncheckedIOException("no answer for " + question.getName() + " from "
                            + new HostPort(server.getHostAddress(), port) + ": " + reason(e), e);
                }
            }
        }
    }

    private static String reason(IOException failure) {
        return failure instanceof PortUnreachableException ? "connection refused"
                : Optional.ofNullable(failure.getMessage()).orElse("connection closed");
    }

    private List<Record> ask(Record question, InetAddress server) throws IOException {
        var exchange = new DnsExchange(
                question, new InetSocketAddress(server, port), settings.timeoutMs());
        Message response = settings.usesTcp() ? exchange.overTcp() : exchange.overUdp();
        if (response.getRcode() == Rcode.NXDOMAIN) {
            return List.of();
        }
        if (response.getRcode() != Rcode.NOERROR) {
            throw new IOException(
                    "server misbehaving (" + Rcode.string(response.getRcode()) + ")");
        }
        List<Record> answers = response.getSection(Section.ANSWER);
        if (answers.isEmpty() && !response.getHeader().getFlag(Flags.AA)
                && !response.getHeader().getFlag(Flags.RA)
                && response.getSection(Section.ADDITIONAL).isEmpty()) {
            throw new IOException("lame referral");
        }
        // The server has followed aliases, so the records may be those of another name.
        return answers.stream().filter(record -> record.getType() == question.getType()).toList();
    }
}
