package kv.house;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/// The violations of one rule. Used by one test.
public final class Findings {

    private final String rule;
    private final List<String> found = new ArrayList<>();

    /// @param rule the rule, its reason and what to do instead
    public Findings(String rule) {
        this.rule = rule;
    }

    public void add(String place) {
        found.add(place);
    }

    void addIf(boolean broken, String place) {
        if (broken) {
            found.add(place);
        }
    }

    /// Fails with a list of all violations.
    public void assertNone() {
        if (!found.isEmpty()) {
            Assertions.fail(rule + "\n  " + String.join("\n  ", found));
        }
    }
}
