package kv.admin.advice;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kv.admin.cluster.Links;
import kv.admin.cluster.Readings;
import kv.admin.cluster.Readings.Reading;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Inline;
import kv.admin.frame.Visit;
import kv.client.advice.Advice;
import kv.client.advice.Advisor;
import kv.client.advice.Evidence;

/// The page `advice`. Immutable.
///
/// @param readings reads the members
public record AdviceArea(Readings readings) {

    /// Everything that the rules found.
    ///
    /// @param rules the number of rules
    /// @param unread names of the members without metrics, to which some rules do not apply
    record Findings(int rules, List<Finding> findings, List<String> unread) {
    }

    /// One finding.
    ///
    /// @param level `problem`, `warning` or `tip`
    /// @param commands of kvsh that mend it
    record Finding(String level, String sentence, String remedy, List<String> commands,
            @Inline Links links) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("advice", "Advice",
                Call.read("advice", "Returns what should be changed, the most urgent first.")
                        .returns(Findings.class, this::findings));
    }

    private Findings findings(Visit visit) {
        Reading reading = readings.read(visit);
        Evidence evidence = new Evidence(reading.view(), reading.metrics(), Optional.empty(),
                Instant.now(), Readings.findings(visit, reading.view()), Optional.empty())
                .withAuthStatus(visit.cluster());
        return new Findings(Advisor.rules(),
                Advisor.advise(evidence).stream().map(AdviceArea::finding).toList(),
                evidence.membersWithoutMetrics());
    }

    private static Finding finding(Advice advice) {
        return new Finding(advice.level().name().toLowerCase(Locale.ROOT), advice.sentence(),
                advice.remedy(), advice.commands(), Links.of(advice.topic()));
    }
}
