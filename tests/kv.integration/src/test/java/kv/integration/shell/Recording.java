package kv.integration.shell;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Shows the screens of a terminal one after the other in an animated SVG image.
final class Recording {

    static final int COLUMNS = 100;
    static final int ROWS = 22;

    private static final int LINE = 18;
    private static final int HEIGHT = (ROWS + 1) * LINE;
    private static final double SECONDS = 1.6;
    private static final Pattern PART = Pattern.compile("\u001b\\[([\\d;]*)m|[^\u001b]+");
    private static final String IMAGE = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 872 %1$d" width="872">
            <title>A session of kvsh</title>
            <style>
            text { font: 14px Menlo, Consolas, monospace; fill: #d8dee9; white-space: pre }
            .s1 { font-weight: bold; fill: #fff } .s2 { fill: #7b8494 } .s31 { fill: #f47067 }
            .s32 { fill: #8ddb8c } .s36 { fill: #6bd5e1 }
            g { animation: play %2$ds steps(%3$d) infinite }
            @keyframes play { to { transform: translateY(-%4$dpx) } }
            </style>
            <rect width="872" height="%1$d" rx="8" fill="#1c2128"/>
            <g xml:space="preserve">
            %5$s</g>
            </svg>
            """;

    private final StringBuilder lines = new StringBuilder();
    private int screens;
    private String style = "";

    /// Adds a screen, with the escape sequences of its colors.
    void add(String screen) {
        style = "";
        int y = screens * HEIGHT + LINE / 3;
        for (String line : screen.split("\n")) {
            y += LINE;
            lines.append("<text x=\"14\" y=\"").append(y).append("\">");
            PART.matcher(line).results().forEach(this::add);
            lines.append("</text>\n");
        }
        screens++;
    }

    private void add(MatchResult part) {
        if (part.group(1) != null) {
            String code = part.group(1).replaceFirst(".*;", "");
            boolean plain = code.equals("0") || code.equals("39") && style.startsWith("3");
            style = plain ? "" : code.matches("[12]|3[0-7]") ? code : style;
            return;
        }
        String text = part.group().replace("&", "&amp;").replace("<", "&lt;");
        lines.append(style.isEmpty() ? text
                : "<tspan class=\"s" + style + "\">" + text + "</tspan>");
    }

    String image() {
        return IMAGE.formatted(
                HEIGHT, Math.round(screens * SECONDS), screens, screens * HEIGHT, lines);
    }
}
