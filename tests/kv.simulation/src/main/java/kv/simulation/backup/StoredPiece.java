package kv.simulation.backup;

/// The fields in the name of a backup object, parsed according to
/// `docs/internals/backup-format.md`. The checkers do not use the members' parser.
record StoredPiece(String name, String history, long firstIndex, long lastIndex, long timeMs) {

    static final String WITHDRAWN_SUFFIX = ".withdrawn";

    static StoredPiece of(String name) {
        String[] folders = name.split("/");
        String[] numbers = folders[folders.length - 1].split("-");
        return new StoredPiece(name, folders[1], Long.parseLong(numbers[0]),
                Long.parseLong(numbers[1]), Long.parseLong(numbers[3]));
    }

    /// Whether the object is not a piece, but a marker that withdraws a snapshot. The marker's name
    /// is the snapshot's name with a suffix.
    boolean isWithdrawal() {
        return name.endsWith(WITHDRAWN_SUFFIX);
    }

    boolean isSnapshot() {
        return name.endsWith(".db.lz4");
    }
}
