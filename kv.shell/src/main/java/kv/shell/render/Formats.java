package kv.shell.render;

import java.io.PrintStream;
import java.util.List;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;

/// Selects the output format by the flags of a command.
///
/// @param name the name of the format
/// @param hex whether to print bytes or ids in hexadecimal
/// @param valuesAlone whether the simple format omits keys
public record Formats(String name, boolean hex, boolean valuesAlone) {

    /// The names of all formats.
    public static final List<String> NAMES =
            List.of("simple", "fields", "json", "table", "protobuf", "jsonl", "yaml", "csv",
                    "spreadsheet", "decoded");

    /// Creates the format. It prints to these streams.
    public Format to(PrintStream out, PrintStream err) {
        return to(out, err, 0);
    }

    /// Creates the format for the terminal of the interactive shell.
    ///
    /// @param columns its width; 0 for tables exactly as etcdctl prints them
    public Format to(PrintStream out, PrintStream err, int columns) {
        return switch (name) {
            case "simple" -> new SimpleFormat(out, err, hex, valuesAlone, false);
            case "decoded" -> new SimpleFormat(out, err, hex, valuesAlone, true);
            case "fields" -> new FieldsFormat(out, hex);
            case "json" -> new JsonFormat(out, hex);
            case "table" -> new TableFormat(out, columns);
            case "protobuf" -> new ProtobufFormat(out);
            case "jsonl" -> RecordFormat.jsonLines(out);
            case "yaml" -> RecordFormat.yaml(out);
            case "csv" -> RecordFormat.csv(out, err);
            case "spreadsheet" -> RecordFormat.spreadsheet(out);
            default -> throw new CommandFailure(
                    ExitCode.BAD_FEATURE, "unsupported output format");
        };
    }
}
