package kv.house;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that measured figures are in `docs/internals/performance.md`. Another page may repeat a
/// figure only as the text of a link to the figure's section, or in the README's table.
class FiguresTest {

    private static final Pattern LINK =
            Pattern.compile("\\[([^\\]]*)]\\((?:[\\w.]+/)*performance\\.md#([^)]+)\\)");
    private static final Pattern FIGURE =
            Pattern.compile("[0-9]+(?:[,.][0-9]+)*(?: (?:µs|ms|s|KB|MB|GB)\\b)?");

    @Test
    void aFigureInALinkIsInTheLinkedSection() {
        Findings findings = new Findings("a figure is outdated: copy it from performance.md");
        for (Path page : Repository.files(Repository.root(), LinksTest::isMarkdown)) {
            for (MatchResult link : LINK.matcher(text(page)).results().toList()) {
                List<String> measured =
                        figures(section("docs/internals/performance.md", link.group(2)));
                findings.addIf(!measured.containsAll(figures(link.group(1))),
                        Repository.name(page) + ": " + link.group());
            }
        }
        findings.assertNone();
    }

    @Test
    void eachRowOfTheReadmesTableIsAMeasuredRow() {
        Findings findings = new Findings("copy the measure and its figures from performance.md");
        String measured = text(Repository.root().resolve("docs/internals/performance.md"));
        List<String> rows = section("README.md", "beside-etcd").lines()
                .filter(line -> line.startsWith("|")).skip(2).toList();
        findings.addIf(rows.isEmpty(), "README.md has no table beside etcd");
        for (String row : rows) {
            String withoutLoad = row.substring(row.indexOf('|', 1) + 1).replace("**", "");
            findings.addIf(!measured.contains(withoutLoad), row);
        }
        findings.assertNone();
    }

    private static List<String> figures(String text) {
        return FIGURE.matcher(text).results().map(MatchResult::group).toList();
    }

    private static String section(String page, String anchor) {
        for (String section : text(Repository.root().resolve(page)).split("\n(?=#)")) {
            if (LinksTest.anchor(section.lines().findFirst().orElseThrow()).equals(anchor)) {
                return section;
            }
        }
        return "";
    }

    private static String text(Path page) {
        return String.join("\n", Repository.lines(page));
    }
}
