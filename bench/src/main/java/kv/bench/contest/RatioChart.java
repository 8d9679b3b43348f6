package kv.bench.contest;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Draws an SVG bar chart of the kvd-to-etcd ratios that have a target, on a logarithmic scale. The
/// chart is for users, so it says which server is better and omits the targets. It paints its
/// background, because a page may be dark while the browser's theme is light. Used by one thread.
final class RatioChart {

    private static final int WIDTH = 780;
    private static final int TOP = 84;
    private static final int ROW = 22;
    private static final int LEFT = 350;
    private static final int RIGHT = 690;
    /// The scale reaches from 1/16 to 16; longer bars are cut off.
    private static final int DOUBLINGS = 4;
    private static final String HEAD = """
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" \
            viewBox="0 0 %1$d %2$d" font-family="sans-serif" font-size="12" role="img">
            <title>Ratios of kvd to etcd</title>
            <style>
            svg { --page: #fff; --ink: #1f2328; --grid: #d1d9e0; --kvd: #4c9be8; --etcd: #e8833a }
            @media (prefers-color-scheme: dark) {
              svg { --page: #0d1117; --ink: #e6edf3; --grid: #3d444d; --kvd: #2f74c0;
                --etcd: #c2621b }
            }
            text { fill: var(--ink) }
            line { stroke: var(--ink) }
            .page { fill: var(--page) }
            .grid { stroke: var(--grid) }
            .kvd { fill: var(--kvd) }
            .etcd { fill: var(--etcd) }
            </style>
            <rect class="page" width="%1$d" height="%2$d" rx="6"/>
            <text x="16" y="26" font-size="15" font-weight="bold">kvd : etcd</text>
            <text x="16" y="46">Rates are drawn inverted.</text>
            <rect class="kvd" x="350" y="16" width="14" height="12"/>
            <text x="370" y="26">kvd is better</text>
            <rect class="etcd" x="470" y="16" width="14" height="12"/>
            <text x="490" y="26">etcd is better</text>
            <line x1="600" x2="620" y1="22" y2="22"/><text x="626" y="26">lowest to highest</text>
            <text x="756" y="70" text-anchor="end">ratio</text>
            """;

    private final StringBuilder svg = new StringBuilder();

    private RatioChart() {
    }

    static String of(Results results) {
        List<Ratio> rows = Arrays.stream(Measure.values())
                .filter(measure -> measure.targetRatio().isPresent())
                .flatMap(measure -> results.ratio(measure).stream()).toList();
        int bottom = TOP + rows.size() * ROW;
        RatioChart chart = new RatioChart();
        chart.add(HEAD.strip(), WIDTH, bottom + ROW / 2);
        chart.scale(bottom);
        for (int i = 0; i < rows.size(); i++) {
            chart.row(rows.get(i), TOP + i * ROW + ROW / 2);
        }
        chart.add("</svg>");
        return chart.svg.toString();
    }

    private void scale(int bottom) {
        for (int power = -DOUBLINGS; power <= DOUBLINGS; power++) {
            double x = position(Math.pow(2, power));
            add("<line class=\"%s\" x1=\"%.1f\" x2=\"%.1f\" y1=\"%d\" y2=\"%d\"/>",
                    power == 0 ? "even" : "grid", x, x, TOP - 6, bottom);
            add("<text x=\"%.1f\" y=\"70\" text-anchor=\"middle\">%s%d</text>",
                    x, power < 0 ? "1/" : "", 1 << Math.abs(power));
        }
    }

    private void row(Ratio ratio, int y) {
        Measure measure = ratio.measure();
        double end = position(measure, ratio.value());
        add("<text x=\"16\" y=\"%d\">%s</text>", y + 4, measure.title());
        add("<rect class=\"%s\" x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"14\"/>",
                end <= position(1) ? "kvd" : "etcd", Math.min(end, position(1)), y - 7,
                Math.max(2, Math.abs(end - position(1))));
        if (ratio.pairs().getCount() > 1) {
            add("<line x1=\"%.1f\" x2=\"%.1f\" y1=\"%d\" y2=\"%d\"/>",
                    position(measure, ratio.pairs().getMin()),
                    position(measure, ratio.pairs().getMax()), y, y);
        }
        add("<text x=\"756\" y=\"%d\" text-anchor=\"end\" font-weight=\"bold\">%s</text>",
                y + 4, Ratio.text(ratio.value()));
    }

    private static double position(Measure measure, double ratio) {
        return position(measure.isRate() ? 1 / ratio : ratio);
    }

    private static double position(double ratio) {
        double doublings = Math.clamp(Math.log(ratio) / Math.log(2), -DOUBLINGS, DOUBLINGS);
        return LEFT + (RIGHT - LEFT) * (doublings + DOUBLINGS) / (2 * DOUBLINGS);
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
