package org.ftqueue.lab.spacetime;

import java.util.List;
import java.util.Optional;

/** Where messages are drawn, and what is written along them where there is room. */
final class Arrows {
    /** A message that does not arrive is drawn this far to where it was going. */
    private static final double SHARE_OF_LOST = 0.6;

    private static final double STUB_SHARE = 0.4;
    private static final double STUB_FALL = 26;
    private static final double LEAST_FALL = 12;
    private static final double AWAY = 3;
    private static final double[] ASIDE = {0, -0.15, 0.15, -0.28, 0.28};

    private final Layout layout;
    private final Sheet sheet;
    private final TakenRoom taken = new TakenRoom();

    Arrows(Layout layout) {
        this.layout = layout;
        this.sheet = layout.sheet();
    }

    List<Placed.OfMessage> place() {
        for (Placed.OfEvent event : layout.events()) {
            taken.take(event.badge());
            taken.take(event.caption().box());
        }
        for (Placed.OfSpan span : layout.spans()) {
            taken.take(span.bar());
            taken.take(span.caption().box());
        }
        for (int process = 0; process < sheet.processes(); process++) {
            double x = sheet.x(process);
            taken.take(new Box(x - 2, Sheet.HEAD, x + 2, layout.bottom()));
        }
        List<Placed.OfMessage> drawn =
                layout.run().messages().stream().map(this::place).toList();
        drawn.forEach(message -> taken.take(message.line()));
        return drawn.stream().map(this::withCaption).toList();
    }

    private Placed.OfMessage withCaption(Placed.OfMessage placed) {
        int to = layout.run().processes().indexOf(layout.toProcess(placed.message()));
        double across =
                Math.abs(sheet.x(to) - layout.placed(placed.message().from()).x());
        return new Placed.OfMessage(
                placed.message(),
                placed.from(),
                placed.to(),
                placed.line(),
                placed.became(),
                caption(placed.message(), placed.line(), across));
    }

    private Placed.OfMessage place(Message message) {
        Placed.OfEvent from = layout.placed(message.from());
        int toColumn = layout.run().processes().indexOf(layout.toProcess(message));
        double across = sheet.x(toColumn) - from.x();
        int to = -1;
        String became;
        Placed.Line line;
        if (message instanceof Message.Delivered delivered) {
            Placed.OfEvent received = layout.placed(delivered.to());
            to = received.number();
            long nanos = received.event().atNanos() - from.event().atNanos();
            became = "received at %s, after %s"
                    .formatted(EventText.seconds(received.event().atNanos()), EventText.seconds(nanos));
            line = between(from, received.x(), received.y(), received.halfWidth() + AWAY);
        } else if (message instanceof Message.Lost lost) {
            became = "lost at " + EventText.seconds(lost.lostAtNanos());
            double y = Math.max(from.y() + LEAST_FALL, layout.axis().y(lost.lostAtNanos()));
            line = between(from, from.x() + SHARE_OF_LOST * across, y, 0);
        } else {
            became = "in flight at the end of the record";
            line = between(from, from.x() + STUB_SHARE * across, from.y() + STUB_FALL, 0);
        }
        return new Placed.OfMessage(message, from.number(), to, line, became, Optional.empty());
    }

    /** Cut where it would enter the badges. */
    private static Placed.Line between(Placed.OfEvent from, double toX, double toY, double toHalfWidth) {
        double dx = toX - from.x();
        double dy = toY - from.y();
        double leave = share(dx, dy, from.halfWidth() + 1);
        double enter = toHalfWidth == 0 ? 0 : share(dx, dy, toHalfWidth);
        return new Placed.Line(from.x() + leave * dx, from.y() + leave * dy, toX - enter * dx, toY - enter * dy);
    }

    private static double share(double dx, double dy, double halfWidth) {
        double sideways = halfWidth / Math.max(1, Math.abs(dx));
        double down = (Math.min(halfWidth, Sheet.HALF_BADGE_HEIGHT + AWAY)) / Math.max(1, Math.abs(dy));
        return Math.min(0.45, Math.min(sideways, down));
    }

    private Optional<Placed.Caption> caption(Message message, Placed.Line line, double across) {
        double fontSize = sheet.fontSize() - 1;
        List<String> lines = DrawnText.wrap(DrawnText.clean(message.label()), sheet.captionWidth(), fontSize, 1);
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        double width = DrawnText.width(lines.get(0), fontSize);
        double height = sheet.lineHeight() - 1;
        double columns = Math.max(1, Math.round(across / sheet.column()));
        for (int gap = 0; gap < columns; gap++) {
            for (double aside : ASIDE) {
                double share = (gap + 0.5 + aside) / columns;
                double x = line.fromX() + share * (line.toX() - line.fromX());
                double y = line.fromY() + share * (line.toY() - line.fromY());
                for (Box box : around(x, y, width, height, line.slope())) {
                    if (taken.isFree(box)) {
                        taken.take(box);
                        return Optional.of(new Placed.Caption(lines, box));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Above and below a line that is rather flat, beside one that is rather steep: none of them touches it. */
    private static List<Box> around(double x, double y, double width, double height, double slope) {
        if (Math.abs(slope) < 1) {
            double rise = Math.abs(slope) * width / 2 + 2;
            Box above = new Box(x - width / 2, y - rise - height, x + width / 2, y - rise);
            Box below = new Box(x - width / 2, y + rise, x + width / 2, y + rise + height);
            return List.of(above, below);
        }
        double run = height / 2 / Math.abs(slope) + 4;
        Box right = new Box(x + run, y - height / 2, x + run + width, y + height / 2);
        Box left = new Box(x - run - width, y - height / 2, x - run, y + height / 2);
        return List.of(right, left);
    }
}
