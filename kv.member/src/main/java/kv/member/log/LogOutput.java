package kv.member.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.logging.ErrorManager;

/// Writes queued log lines to one of `--log-outputs`. Each line gets a single write call, so that
/// rotation and other writers do not split it.
final class LogOutput implements OutputQueue.Output<LogLine> {

    private final String name;
    private final OutputStream stream;
    private final RecordForm form;
    /// Prints the first failure to standard error.
    private final ErrorManager errors = new ErrorManager();

    LogOutput(String name, OutputStream stream, RecordForm form) {
        this.name = name;
        this.stream = stream;
        this.form = form;
    }

    @Override
    public void write(List<LogLine> lines) throws IOException {
        for (LogLine line : lines) {
            if (stream instanceof JournalStream journal) {
                journal.level(line.level());
            }
            stream.write(line.bytes());
        }
    }

    @Override
    public LogLine lossNote(long records) {
        return new LogLine("warn", form.line(new RecordForm.Entry("warn", Instant.now(),
                "log/LogOutput.java", "log records were lost",
                List.of("output", name, "records", records), Optional.empty()))
                .getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void onFailure(Throwable failure) {
        errors.error("cannot write the log to " + name + ": " + failure, null,
                ErrorManager.WRITE_FAILURE);
    }
}
