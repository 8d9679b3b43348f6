package kv.house;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LinksTest {

    /// Matches a relative Markdown link. The groups are the file and the anchor.
    private static final Pattern LINK = Pattern.compile("]\\(([^):#\\s]*)(?:#([^)]+))?\\)");
    /// Matches a manual page that a message names. The groups are the optional section, the page
    /// and the optional anchor in "see SECTION in docs/PAGE#ANCHOR".
    private static final Pattern PAGE = Pattern.compile(
            "(?:[Ss]ee \"?([A-Z][\\w ]*)\"? in )?(?<![\\w/])(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");

    @Test
    void linksOfMarkdownFilesLeadToAFileAndAHeading() {
        Findings findings = new Findings("a link leads nowhere: mend it");
        for (Path page : Repository.files(Repository.root(), LinksTest::isMarkdown)) {
            String text = String.join("\n", Repository.lines(page));
            for (MatchResult link : LINK.matcher(text).results().toList()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                findings.addIf(!Files.exists(target)
                        || link.group(2) != null && !hasHeading(target, link.group(2)),
                        Repository.name(page) + ": " + link.group());
            }
        }
        findings.assertNone();
    }

    @Test
    void pagesAndSectionsThatMessagesNameExist() {
        Findings findings = new Findings("the manual lacks a page or section: correct its name");
        for (Path file : Repository.files(Repository.root(), LinksTest::hasMessages)) {
            String text = String.join("\n", Repository.lines(file));
            for (MatchResult named : PAGE.matcher(text).results().toList()) {
                Path page = Repository.root().resolve(named.group(2));
                findings.addIf(!Files.exists(page)
                        || named.group(1) != null && !hasHeading(page, anchor(named.group(1)))
                        || named.group(3) != null && !hasHeading(page, named.group(3)),
                        Repository.name(file) + ": " + named.group());
            }
        }
        findings.assertNone();
    }

    @Test
    void theIndexListsEveryPageOfTheManual() {
        Findings findings = new Findings("add the page to docs/README.md");
        Path docs = Repository.root().resolve("docs");
        Path index = docs.resolve("README.md");
        String text = String.join("\n", Repository.lines(index));
        for (Path page : Repository.files(docs, LinksTest::isMarkdown)) {
            findings.addIf(!page.equals(index) && !text.contains("](" + docs.relativize(page)),
                    Repository.name(page));
        }
        findings.assertNone();
    }

    private static boolean hasMessages(Path file) {
        return Repository.name(file).matches("jlink/.*|.*/src/main/.*\\.(java|js|html)");
    }

    static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }

    private static boolean hasHeading(Path page, String anchor) {
        return Repository.lines(page).stream().filter(line -> line.startsWith("#"))
                .map(LinksTest::anchor).anyMatch(anchor::equals);
    }

    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip()
                .replace(' ', '-');
    }
}
