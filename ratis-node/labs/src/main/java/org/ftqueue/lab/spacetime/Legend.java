package org.ftqueue.lab.spacetime;

import java.util.ArrayList;
import java.util.List;

/** What the signs of a drawing mean; only those that occur. */
final class Legend {
    private static final double ROW = 22;
    private static final double SIGN = 26;
    private static final double GAP = 18;
    private static final double TOP = 12;
    private static final double LEFT = 8;

    private record Entry(String sign, String meaning) {}

    private final Layout layout;
    private final StringBuilder out;
    private final double fontSize;

    Legend(Layout layout, StringBuilder out) {
        this.layout = layout;
        this.out = out;
        this.fontSize = layout.sheet().fontSize() - 1;
    }

    static double height(Layout layout) {
        return new Legend(layout, new StringBuilder()).draw(0) + 6;
    }

    /** @return where it ends */
    double draw(double top) {
        double x = LEFT;
        double y = top + TOP;
        out.append("<g class=\"legend\">\n");
        for (Entry entry : entries(layout.run())) {
            double width = SIGN + DrawnText.width(entry.meaning(), fontSize);
            if (x > LEFT && x + width > layout.sheet().width()) {
                x = LEFT;
                y += ROW;
            }
            out.append("<g transform=\"translate(%s %s)\">%s<text x=\"%s\" y=\"14\">%s</text></g>\n"
                    .formatted(
                            SvgDrawing.px(x),
                            SvgDrawing.px(y),
                            entry.sign(),
                            SvgDrawing.px(SIGN),
                            DrawnText.escape(entry.meaning())));
            x += width + GAP;
        }
        out.append("</g>\n");
        return y + ROW;
    }

    private List<Entry> entries(SpaceTime run) {
        List<Entry> entries = new ArrayList<>();
        boolean lamport =
                run.events().stream().anyMatch(event -> event.lamport().isPresent());
        for (Event.Kind kind : Event.Kind.values()) {
            if (run.events().stream().anyMatch(event -> event.kind() == kind)) {
                String sign = "<g class=\"e %s\"><rect x=\"4\" y=\"3\" width=\"14\" height=\"14\" rx=\"%s\"/></g>"
                        .formatted(EventText.kind(kind), kind == Event.Kind.FAULT ? "2" : "7");
                entries.add(new Entry(sign, EventText.kind(kind)));
            }
        }
        if (lamport) {
            entries.add(new Entry(
                    "<g class=\"e internal\"><rect x=\"3\" y=\"2\" width=\"16\" height=\"16\" rx=\"8\"/>"
                            + "<text class=\"t\" x=\"11\" y=\"14\">7</text></g>",
                    "Lamport time"));
        }
        if (run.messages().stream().anyMatch(Message.Delivered.class::isInstance)) {
            entries.add(new Entry(
                    "<g class=\"m\"><path d=\"M2 10H14\"/><path class=\"point\" d=\"M21 10l-8 -4v8z\"/></g>",
                    "message"));
        }
        if (run.messages().stream().anyMatch(Message.Lost.class::isInstance)) {
            entries.add(new Entry(
                    "<g class=\"m lost\"><path d=\"M1 10H15\"/><path class=\"cross\" d=\"M10 5l10 10m0 -10l-10 10\"/></g>",
                    "message lost"));
        }
        if (run.messages().stream().anyMatch(Message.UnderWay.class::isInstance)) {
            entries.add(new Entry("<g class=\"m away\"><path d=\"M2 10H21\"/></g>", "message in flight at the end"));
        }
        for (Span.Kind kind : Span.Kind.values()) {
            if (run.spans().stream().anyMatch(span -> span.kind() == kind)) {
                String sign = kind == Span.Kind.DOWN
                        ? "<path class=\"broken\" d=\"M11 1V19\"/>"
                        : "<rect x=\"7\" y=\"1\" width=\"8\" height=\"18\" rx=\"3\"/>";
                entries.add(
                        new Entry("<g class=\"span " + EventText.kind(kind) + "\">" + sign + "</g>", meaning(kind)));
            }
        }
        if (!layout.axis().breaks().isEmpty()) {
            entries.add(new Entry(
                    "<path class=\"break\" d=\"M2 8l4 -3l5 6l5 -6l5 3M2 14l4 -3l5 6l5 -6l5 3\"/>",
                    "nothing happens for so long"));
        }
        return entries;
    }

    private static String meaning(Span.Kind kind) {
        return switch (kind) {
            case STALL -> "stalled";
            case WAIT -> "waiting";
            case DOWN -> "down";
            case TURN -> "has the turn";
        };
    }
}
