package kv.client.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Converts plain text, such as the output of `--help`, to the format of `man`.
///
/// A line that ends with a colon and is not indented is a heading. A heading that is followed
/// directly by another heading starts a section, which the next headings divide. Text that is
/// indented by two spaces is a term if the lines below it are indented further; these lines explain
/// the term. A term that ends with a backslash, such as a long command, continues in the next line.
/// Everything else is a paragraph.
final class ManPage {

    private static final int TEXT = 2;

    private final List<String> lines;
    private final StringBuilder page = new StringBuilder();
    private boolean divided;

    private ManPage(String text) {
        lines = text.lines().toList();
    }

    /// Creates a man page of section 1, which contains user commands.
    static String of(String program, String summary, String text) {
        var page = new ManPage(text);
        page.page.append(".TH ").append(program.toUpperCase(Locale.ROOT)).append(" 1\n")
                .append(".SH NAME\n").append(program).append(" \\- ").append(plain(summary))
                .append("\n.SH DESCRIPTION\n");
        page.convert();
        return page.page.toString();
    }

    private void convert() {
        int at = 0;
        while (at < lines.size()) {
            if (lines.get(at).isBlank()) {
                at++;
            } else if (isHeading(at)) {
                heading(at++);
            } else {
                at = isTerm(at) ? term(at) : paragraph(at);
            }
        }
    }

    private void heading(int at) {
        int next = at + 1;
        while (next < lines.size() && lines.get(next).isBlank()) {
            next++;
        }
        boolean divides = next < lines.size() && isHeading(next);
        String text = plain(lines.get(at).replaceFirst(":$", ""));
        boolean section = divides || !divided;
        page.append(section ? ".SH " : ".SS ")
                .append(section ? text.toUpperCase(Locale.ROOT) : text).append('\n');
        divided |= divides;
    }

    private boolean isHeading(int at) {
        return indent(at) == 0 && lines.get(at).endsWith(":");
    }

    private boolean isTerm(int at) {
        return indent(at) == TEXT && at + 1 < lines.size() && indent(at + 1) > TEXT;
    }

    private int paragraph(int start) {
        int at = start;
        page.append(".PP\n");
        while (at < lines.size() && !lines.get(at).isBlank() && !isHeading(at) && !isTerm(at)) {
            page.append(plain(lines.get(at++).strip())).append('\n');
        }
        return at;
    }

    /// Writes a term and its explanation.
    ///
    /// @return the line after both
    private int term(int start) {
        int at = start;
        List<String> term = new ArrayList<>();
        do {
            term.add("\\fB" + plain(lines.get(at).substring(TEXT)) + "\\fR\n");
        } while (lines.get(at++).endsWith("\\"));
        boolean oneLine = term.size() == 1;
        page.append(oneLine ? ".TP\n" : ".PP\n.nf\n").append(String.join("", term))
                .append(oneLine ? "" : ".fi\n.RS\n");
        while (at < lines.size() && indent(at) > TEXT) {
            page.append(plain(lines.get(at++).strip())).append('\n');
        }
        page.append(oneLine ? "" : ".RE\n");
        return at;
    }

    private int indent(int at) {
        String line = lines.get(at);
        return line.length() - line.stripLeading().length();
    }

    /// Returns the text with the characters escaped that have a meaning for `man`.
    private static String plain(String text) {
        String escaped = text.replace("\\", "\\e").replace("-", "\\-");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }
}
