package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;

/** What a node sees of a queue beside its items. A narrow terminal does without. */
final class TrafficColumns {
    static final List<Column> COLUMNS = List.of(
            Column.notPlain("waiting").rank(3),
            Column.notPlain("pushesPerSecond").titled("pushes/s").rank(2),
            Column.notPlain("popsPerSecond").titled("pops/s").rank(2));

    private TrafficColumns() {}

    static List<Cell> cells(QueueTraffic traffic) {
        return Cell.row(traffic.waiting(), Cell.rate(traffic.pushesPerSecond()), Cell.rate(traffic.popsPerSecond()));
    }
}
