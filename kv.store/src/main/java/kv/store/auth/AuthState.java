package kv.store.auth;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.pb.authpb.Role;
import kv.api.pb.authpb.User;
import kv.api.spi.storage.Table;
import kv.store.rows.TableRows;
import kv.store.schema.AuthRows;
import kv.store.schema.BigEndian;

/// Users, roles and the auth revision after a certain log entry. Immutable; any thread.
///
/// It reads three small tables. Users, roles and their names are decoded on first use and cached,
/// so concurrent calls share one copy, however large. Any change of users or roles creates a new
/// state with an empty cache.
public final class AuthState {

    private static final long FIRST_REVISION = 1;

    private final TableRows tables;
    private final boolean enabled;
    private final long revision;
    private final boolean revisionStored;
    private final Object version = new Object();
    private final ConcurrentHashMap<String, Account> accounts = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Role> roles = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Table, List<String>> names = new ConcurrentHashMap<>();

    private AuthState(TableRows tables) {
        this.tables = tables;
        enabled = tables.get(Table.AUTH, AuthRows.enabledKey()).map(AuthRows::enabled)
                .orElse(false);
        Optional<byte[]> stored = tables.get(Table.AUTH, AuthRows.revisionKey());
        revisionStored = stored.isPresent();
        revision = stored.map(row -> BigEndian.get(row, 0)).orElse(FIRST_REVISION);
    }

    /// Reads the state from the tables.
    public static AuthState of(TableRows tables) {
        return new AuthState(tables);
    }

    /// Returns the state after a row of a small table has changed. This is the same object if the
    /// table does not contain users or roles.
    public AuthState after(Table changed, TableRows changedTables) {
        return switch (changed) {
            case AUTH, AUTH_USERS, AUTH_ROLES -> new AuthState(changedTables);
            default -> this;
        };
    }

    /// Whether authentication is on.
    public boolean enabled() {
        return enabled;
    }

    /// The number of changes of users and roles, starting with 1.
    public long revision() {
        return revision;
    }

    /// Tells this state from all others, without keeping it in memory. The revision does not: it
    /// stays the same when authentication is enabled.
    public Object version() {
        return version;
    }

    boolean revisionStored() {
        return revisionStored;
    }

    /// Returns a user with its merged permissions.
    public Optional<Account> account(String name) {
        Account known = accounts.get(name);
        return known != null ? Optional.of(known)
                : Optional.ofNullable(accounts.computeIfAbsent(name, absent -> user(name).map(
                        user -> new Account(user, role -> role(role).orElse(null))).orElse(null)));
    }

    /// The names of all users, in byte order.
    public List<String> userNames() {
        return names(Table.AUTH_USERS);
    }

    /// The names of all roles, in byte order.
    public List<String> roleNames() {
        return names(Table.AUTH_ROLES);
    }

    /// Returns a role as it is stored.
    public Optional<Role> role(String name) {
        byte[] key = AuthRows.key(name);
        return tables.get(Table.AUTH_ROLES, key)
                .map(row -> roles.computeIfAbsent(name, absent -> AuthRows.storedRole(key, row)));
    }

    /// Returns a user as it is stored.
    Optional<User> user(String name) {
        byte[] key = AuthRows.key(name);
        return tables.get(Table.AUTH_USERS, key).map(row -> AuthRows.storedUser(key, row));
    }

    private List<String> names(Table table) {
        return names.computeIfAbsent(
                table, absent -> tables.rows(table).keySet().stream().map(AuthRows::name).toList());
    }
}
