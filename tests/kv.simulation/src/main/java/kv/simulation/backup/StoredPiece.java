package kv.simulation.backup;

/// What the name of an object says, by `docs/backup-format.md`. The checkers do not use the parser
/// of the members.
record StoredPiece(String name, String history, long first, long last, long timeMs) {

    static final String WITHDRAWN = ".withdrawn";

    static StoredPiece of(String name) {
        String[] folders = name.split("/");
        String[] numbers = folders[folders.length - 1].split("-");
        return new StoredPiece(name, folders[1], Long.parseLong(numbers[0]),
                Long.parseLong(numbers[1]), Long.parseLong(numbers[3]));
    }

    /// Whether the object is no piece, but withdraws the snapshot with whose name it begins.
    boolean isWithdrawal() {
        return name.endsWith(WITHDRAWN);
    }

    boolean isSnapshot() {
        return name.endsWith(".db.lz4");
    }
}
