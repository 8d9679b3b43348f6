package kv.house;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SearchPathTest {

    /// Matches an assignment that puts a directory of kvd before the existing `PATH`.
    private static final Pattern KVD_FIRST =
            Pattern.compile("\\bPATH=\\S*(?i:kvd)\\S*:\"?\\$\\{?PATH\\b");

    @Test
    void noPageHidesTheJavaOfTheUser() {
        Findings findings = new Findings("kvd's bin directory has a java without a compiler, which"
                + " would hide the user's JDK: put the directory at the end of PATH");
        for (Path page : Repository.files(Repository.root(), LinksTest::isMarkdown)) {
            for (String line : Repository.lines(page)) {
                findings.addIf(KVD_FIRST.matcher(line).find(), Repository.name(page) + ": " + line);
            }
        }
        findings.assertNone();
    }
}
