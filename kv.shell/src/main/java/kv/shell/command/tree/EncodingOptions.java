package kv.shell.command.tree;

import java.util.Optional;
import kv.client.copy.RecordEncoding;
import kv.shell.command.access.Invocation;
import picocli.CommandLine.Option;

/// The flags that say how the records of a file are encoded.
final class EncodingOptions {

    @Option(names = "--base64", description = "keys and values are base64, as etcdctl writes"
            + " them; with =false, text (default: detected)")
    private Optional<Boolean> base64 = Optional.empty();

    @Option(names = "--base64-values",
            description = "keys are text and values are base64, as Consul writes them")
    private boolean base64Values;

    /// The encoding that the user has named.
    Optional<RecordEncoding> stated() {
        if (base64Values && base64.isPresent()) {
            throw Invocation.badArguments("use either --base64 or --base64-values");
        }
        return base64Values ? Optional.of(RecordEncoding.BASE64_VALUES)
                : base64.map(on -> on ? RecordEncoding.BASE64 : RecordEncoding.TEXT);
    }
}
