package org.ftqueue.lab.spacetime;

import java.util.List;

/**
 * A run as one page that needs nothing else, from nowhere. Without script it shows everything but the highlighting. The same run
 * gives the same text.
 */
public final class SpaceTimeHtml {
    /** Longer runs are drawn once, for a desktop, and scrolled on a telephone. */
    private static final int MOST_EVENTS_DRAWN_TWICE = 1_000;

    /** Smaller than this nobody could read it: what is taller is printed over several pages. */
    private static final double LEAST_SCALE = 0.3;

    /** A page of paper as browsers measure it, without margins and the heading; A4 or Letter, whichever is smaller. */
    private static final double PAPER_LONG = 970;

    private static final double PAPER_SHORT = 710;
    private static final double PAPER_HEADING = 110;

    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src \
            'unsafe-inline'">
            """;

    private SpaceTimeHtml() {}

    /** The whole page. */
    public static String of(SpaceTime run) {
        return of(run, List.of());
    }

    /** Returns the whole page, with these sentences as a numbered list above the drawing. */
    public static String of(SpaceTime run, List<String> explanation) {
        Layout wide = new Layout(run, Sheet.wide(run));
        boolean twice = run.events().size() <= MOST_EVENTS_DRAWN_TWICE;
        String title = DrawnText.escape(EventText.line(run.title()));
        StringBuilder out = new StringBuilder(HEAD);
        out.append("<title>").append(title).append("</title>\n<style>\n");
        out.append(Resource.text("diagram.css")).append(Resource.text("page.css"));
        out.append(paper(wide)).append("</style>\n</head>\n");
        out.append("<body class=\"%s\">\n".formatted(twice ? "twice" : "once"));
        out.append("<header style=\"--drawn:%spx\">\n<h1>"
                        .formatted(SvgDrawing.px(wide.sheet().width())))
                .append(title)
                .append("</h1>\n");
        out.append("<p>")
                .append(DrawnText.escape(EventText.line(run.subtitle())))
                .append("</p>\n");
        if (!explanation.isEmpty()) {
            out.append("<ol style=\"margin:10px 0;padding-left:22px\">\n");
            explanation.forEach(sentence -> out.append("<li>")
                    .append(DrawnText.escape(EventText.line(sentence)))
                    .append("</li>\n"));
            out.append("</ol>\n");
        }
        out.append("<p class=\"hint\">Point at an event, touch it, or move with the arrow keys: ")
                .append("its causal past stays, everything else fades. Escape shows all again.</p>\n</header>\n");
        section(out, "wide", wide);
        if (twice) {
            section(out, "narrow", new Layout(run, Sheet.narrow(run)));
        }
        out.append("<aside hidden aria-live=\"polite\"></aside>\n<script>\n")
                .append(Resource.text("page.js"))
                .append("</script>\n</body>\n</html>\n");
        return out.toString();
    }

    /** How it is printed: scaled to one page if that can be read. */
    private static String paper(Layout layout) {
        double width = layout.sheet().width();
        double height = layout.bottom() + Legend.height(layout);
        boolean lying = width > height;
        double across = lying ? PAPER_LONG : PAPER_SHORT;
        double down = (lying ? PAPER_SHORT : PAPER_LONG) - PAPER_HEADING;
        double fitting = Math.min(1, across / width);
        double scale = Math.min(fitting, down / height);
        return "@page { margin: 10mm; size: %s; }\n@media print { .wide { zoom: %s; } }\n"
                .formatted(
                        lying ? "landscape" : "portrait", EventText.decimal(scale < LEAST_SCALE ? fitting : scale, 2));
    }

    private static void section(StringBuilder out, String kind, Layout layout) {
        out.append("<section class=\"").append(kind).append("\">\n<div class=\"heads\">\n");
        SpaceTimeSvg.heads(layout, out);
        out.append("</div>\n<div class=\"body\">\n");
        SpaceTimeSvg.body(layout, out);
        out.append("</div>\n</section>\n");
    }
}
