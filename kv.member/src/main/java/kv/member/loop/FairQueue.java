package kv.member.loop;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/// A queue in which the client that has used the least comes next (start-time fair queuing). The
/// items of one client keep their order, unless the caller chooses among them. Not thread-safe.
///
/// A client is a connection, named by its address such as `10.0.0.7:41022`. The waiting connections
/// of a host together get as much service as one client, so a host gains nothing by opening more. A
/// client earns no credit while it is idle.
///
/// @param <T> type of the items
public final class FairQueue<T> {

    /// The maximum number of clients without items whose used cost is remembered. Without that
    /// memory, a client with one expensive item at a time would always come first.
    private static final int MAX_IDLE_CLIENTS = 1024;

    private final Map<String, Client> clients = new HashMap<>();
    private final NavigableSet<Client> waiting = new TreeSet<>(
            Comparator.comparingLong((Client client) -> client.usedCost)
                    .thenComparingLong(client -> client.sequence));
    private final Map<String, Integer> waitingByHost = new HashMap<>();
    /// The virtual time of fair queuing: the cost that the most recently served client had used
    /// when it was served.
    private long virtualTime;
    private long nextClientSequence;
    private int size;

    private final class Client {
        private final String host;
        private final long sequence = nextClientSequence++;
        private final Deque<T> items = new ArrayDeque<>(1);
        private long usedCost;

        Client(String address) {
            host = address.substring(0, address.lastIndexOf(':') + 1);
        }
    }

    /// Adds an item behind the other items of its client.
    public void add(String address, T item) {
        enqueue(address).addLast(item);
    }

    /// Adds an item in front of the other items of its client.
    public void addFirst(String address, T item) {
        enqueue(address).addFirst(item);
    }

    /// Counts one more item of a client, and returns its items for the caller to add it.
    private Deque<T> enqueue(String address) {
        Client client = client(address);
        if (client.items.isEmpty()) {
            client.usedCost = Math.max(client.usedCost, virtualTime);
            waiting.add(client);
            waitingByHost.merge(client.host, 1, Integer::sum);
        }
        size++;
        return client.items;
    }

    private Client client(String address) {
        if (clients.size() - waiting.size() > MAX_IDLE_CLIENTS) {
            clients.values().removeIf(client -> client.items.isEmpty());
        }
        return clients.computeIfAbsent(address, Client::new);
    }

    /// Removes the next item; null if there is none. The caller then calls [#charge], as soon as it
    /// knows the item's cost.
    public T poll() {
        return poll(Deque::removeFirst);
    }

    /// Like [#poll()], but `choice` removes one of the items of the client whose turn it is.
    public T poll(Function<Deque<T>, T> choice) {
        Client client = waiting.pollFirst();
        if (client == null) {
            return null;
        }
        virtualTime = Math.max(virtualTime, client.usedCost);
        client.usedCost++; // so that a new client comes before the next item of this one
        T item = choice.apply(client.items);
        size--;
        if (client.items.isEmpty()) {
            stopWaiting(client);
        } else {
            waiting.add(client);
        }
        return item;
    }

    /// Removes the items that are no longer wanted, at no cost to their clients.
    public void removeIf(Predicate<T> unwanted) {
        for (Client client : List.copyOf(waiting)) {
            size -= client.items.size();
            client.items.removeIf(unwanted);
            size += client.items.size();
            if (client.items.isEmpty()) {
                waiting.remove(client);
                stopWaiting(client);
            }
        }
    }

    private void stopWaiting(Client client) {
        waitingByHost.compute(client.host, (key, count) -> count == 1 ? null : count - 1);
    }

    /// Charges a client for the cost of an item, in any unit that is the same for all items.
    public void charge(String address, long cost) {
        Client client = client(address);
        boolean waits = waiting.remove(client);
        int connections = waitingByHost.getOrDefault(client.host, 0) + (waits ? 0 : 1);
        client.usedCost += cost * connections;
        if (waits) {
            waiting.add(client);
        }
    }

    /// The number of items.
    public int size() {
        return size;
    }

    /// The number of items of one client.
    public int size(String address) {
        Client client = clients.get(address);
        return client == null ? 0 : client.items.size();
    }
}
