package kv.member.log;

/// A formatted record of the log.
///
/// @param level zap's name of the level
/// @param bytes the text with its line break
record LogLine(String level, byte[] bytes) {

    /// The memory that a line takes besides its text.
    private static final int OVERHEAD_BYTES = 48;

    /// Adds this line to a queue. Errors may use the queue's reserve, because they explain an exit.
    void offerTo(OutputQueue<LogLine> queue) {
        queue.offer(this, OVERHEAD_BYTES + bytes.length,
                level.equals("error") || level.equals("fatal"));
    }
}
