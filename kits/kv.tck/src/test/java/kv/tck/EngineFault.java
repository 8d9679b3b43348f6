package kv.tck;

/// A bug that a test can plant in [SegmentEngine], to check that the conformance tests find it.
enum EngineFault {
    NONE,
    ACCEPTS_A_BATCH_TWICE,
    TAKES_NO_LOCK,
    IGNORES_CHECKSUMS,
    REPORTS_ONE_BYTE,
    COUNTS_DELETED_ROWS,
    BLOCKS_WHILE_IT_DEFRAGMENTS,
    HIDES_NATIVE_CODE,
    SYNCS_NO_FILE,
    SYNCS_THE_WRONG_FOLDER,
    WRITES_IN_PLACE
}
