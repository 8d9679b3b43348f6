package kv.admin.keys;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.stream.Stream;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.client.diff.ThreeWayMerge;
import kv.client.syntax.Syntax;
import kv.client.syntax.SyntaxError;
import kv.client.values.PartCount;

/// The API calls for the console's value editor: merging texts and checking syntax. They neither
/// read nor change keys. Stateless.
final class Editing {

    private static final int MAX_MERGED_LINES = 350_000;

    private Editing() {
    }

    /// @param conflicts the number of places that both sides have changed, which are marked in the
    ///     text
    record Merged(String text, int conflicts) {
    }

    /// @param error why the text is not YAML; missing if it is valid
    record Checked(Optional<String> error) {
    }

    /// @param syntax `JSON`, `YAML` or `TEXT`
    /// @param error the first mistake; missing if there is none
    /// @param line the line of that mistake, from 1
    record SyntaxReport(String syntax, Optional<String> error, Optional<Integer> line) {
    }

    static Call check() {
        return Call.query("keys/check", "Recognizes JSON and YAML, and finds the first mistake.")
                .needs("key", Type.KEY, "The key, whose end may name the syntax.")
                .needs("value", Type.VALUE, "The text.")
                .takes("before", Type.STRING, "The syntax before the edit: JSON, YAML or TEXT.")
                .returns(SyntaxReport.class, visit -> check(visit.values()));
    }

    private static SyntaxReport check(Values values) {
        Syntax before;
        try {
            before = values.has("before") ? Syntax.valueOf(values.text("before")) : Syntax.TEXT;
        } catch (IllegalArgumentException e) {
            throw Refusal.invalid("The parameter before must be JSON, YAML or TEXT.");
        }
        ByteString value = values.bytes("value");
        Syntax syntax = before.afterEdit(values.bytes("key"), value);
        Optional<SyntaxError> error = ValueWork.alone(() -> syntax.check(value));
        return new SyntaxReport(
                syntax.name(), error.map(SyntaxError::sentence), error.map(SyntaxError::line));
    }

    static Call merge() {
        return Call.query("keys/merge", "Joins two changes of a text, line by line.")
                .needs("base", Type.VALUE, "The text that both have changed.")
                .needs("yours", Type.VALUE, "One changed text.")
                .needs("theirs", Type.VALUE, "The other one.")
                .returns(Merged.class, visit -> ValueWork.alone(() -> merge(visit)));
    }

    private static Merged merge(Visit visit) {
        if (Stream.of("base", "yours", "theirs").map(visit.values()::bytes)
                .mapToLong(PartCount::ofLines).sum() > MAX_MERGED_LINES) {
            throw new Refusal(413, "The three versions have more than 350,000 lines together."
                    + " Copy your change, cancel, and edit the current value.");
        }
        ThreeWayMerge merge = ThreeWayMerge.of(
                text(visit, "base"), text(visit, "yours"), text(visit, "theirs"));
        return new Merged(merge.text(), merge.conflictCount());
    }

    static Call checkYaml() {
        return Call.query("keys/check-yaml", "Says why a text is not YAML.")
                .needs("value", Type.VALUE, "The text.")
                .returns(Checked.class, visit -> new Checked(Syntax.YAML
                        .check(visit.values().bytes("value")).map(SyntaxError::sentence)));
    }

    private static String text(Visit visit, String name) {
        return visit.values().bytes(name).toStringUtf8();
    }
}
