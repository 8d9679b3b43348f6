package kv.bench.contest;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Draws an SVG bar chart of the kvd-to-etcd ratios that have a target, on a logarithmic scale. The
/// chart is for users, so it says which server is better and omits the targets. It paints its
/// background, because a page may be dark while the browser's theme is light. Used by one thread.
final class RatioChart {

    private static final int WIDTH_PIXELS = 780;
    private static final int PLOT_TOP_Y = 84;
    private static final int ROW_HEIGHT_PIXELS = 22;
    private static final int PLOT_LEFT_X = 350;
    private static final int PLOT_RIGHT_X = 690;
    /// The scale reaches from 1/16 to 16; longer bars are cut off.
    private static final int MAX_LOG2_RATIO = 4;
    private static final String SVG_HEADER = """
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

    static String of(ContestResults results) {
        List<Measure> rows = Arrays.stream(Measure.values())
                .filter(measure -> measure.targetRatio().isPresent())
                .filter(measure -> results.ratio(measure).isPresent()).toList();
        int bottom = PLOT_TOP_Y + rows.size() * ROW_HEIGHT_PIXELS;
        RatioChart chart = new RatioChart();
        chart.add(SVG_HEADER.strip(), WIDTH_PIXELS, bottom + ROW_HEIGHT_PIXELS / 2);
        chart.drawScale(bottom);
        for (int i = 0; i < rows.size(); i++) {
            chart.drawRow(rows.get(i), results.ratio(rows.get(i)).orElseThrow(),
                    PLOT_TOP_Y + i * ROW_HEIGHT_PIXELS + ROW_HEIGHT_PIXELS / 2);
        }
        chart.add("</svg>");
        return chart.svg.toString();
    }

    private void drawScale(int bottom) {
        for (int power = -MAX_LOG2_RATIO; power <= MAX_LOG2_RATIO; power++) {
            double x = horizontalPosition(Math.pow(2, power));
            add("<line class=\"%s\" x1=\"%.1f\" x2=\"%.1f\" y1=\"%d\" y2=\"%d\"/>",
                    power == 0 ? "even" : "grid", x, x, PLOT_TOP_Y - 6, bottom);
            add("<text x=\"%.1f\" y=\"70\" text-anchor=\"middle\">%s%d</text>",
                    x, power < 0 ? "1/" : "", 1 << Math.abs(power));
        }
    }

    private void drawRow(Measure measure, MeasureRatio ratio, int y) {
        double end = horizontalPosition(measure, ratio.value());
        add("<text x=\"16\" y=\"%d\">%s</text>", y + 4, measure.title());
        add("<rect class=\"%s\" x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"14\"/>",
                end <= horizontalPosition(1) ? "kvd" : "etcd",
                Math.min(end, horizontalPosition(1)), y - 7,
                Math.max(2, Math.abs(end - horizontalPosition(1))));
        if (ratio.pairRatios().getCount() > 1) {
            add("<line x1=\"%.1f\" x2=\"%.1f\" y1=\"%d\" y2=\"%d\"/>",
                    horizontalPosition(measure, ratio.pairRatios().getMin()),
                    horizontalPosition(measure, ratio.pairRatios().getMax()), y, y);
        }
        add("<text x=\"756\" y=\"%d\" text-anchor=\"end\" font-weight=\"bold\">%s</text>",
                y + 4, MeasureRatio.formatRatio(ratio.value()));
    }

    private static double horizontalPosition(Measure measure, double ratio) {
        return horizontalPosition(measure.isRate() ? 1 / ratio : ratio);
    }

    private static double horizontalPosition(double ratio) {
        double doublings =
                Math.clamp(Math.log(ratio) / Math.log(2), -MAX_LOG2_RATIO, MAX_LOG2_RATIO);
        return PLOT_LEFT_X + (PLOT_RIGHT_X - PLOT_LEFT_X) * (doublings + MAX_LOG2_RATIO)
                / (2 * MAX_LOG2_RATIO);
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
