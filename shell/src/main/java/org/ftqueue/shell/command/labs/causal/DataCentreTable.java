package org.ftqueue.shell.command.labs.causal;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.lab.causal.wire.DataCentreStatus;
import org.ftqueue.lab.causal.wire.LinkStatus;
import org.ftqueue.shell.command.labs.causal.RunView.DataCentre;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;

/** The table of data centres. One that does not answer is a row like the others. */
final class DataCentreTable {
    private static final Table<LinkStatus> LINKS = new Table<LinkStatus>()
            .column(Column.everywhere("to"), LinkStatus::to)
            .column(Column.everywhere("state"), DataCentreTable::state)
            .column(Column.everywhere("delay"), LinkStatus::delay)
            .column(Column.everywhere("onTheWay"), LinkStatus::onTheWay);
    private static final Table<Map.Entry<Integer, Long>> SHOWN = new Table<Map.Entry<Integer, Long>>()
            .column(Column.everywhere("origin"), Map.Entry::getKey)
            .column(Column.everywhere("through"), Map.Entry::getValue);

    private DataCentreTable() {}

    static Result of(RunView view) {
        return table(Optional.empty()).of("dataCentres", view.dataCentres(), Field.onlyData("run", view.run()));
    }

    /** With what this machine knows of the processes. */
    static Result of(LocalRun run, RunView view) {
        return table(Optional.of(run))
                .of(
                        "dataCentres",
                        view.dataCentres(),
                        Field.onlyData("run", view.run()),
                        Field.onlyData("directory", run.root()));
    }

    /** Ranks tell what a narrow terminal does without first. */
    private static Table<DataCentre> table(Optional<LocalRun> local) {
        Table<DataCentre> table = new Table<DataCentre>()
                .column(Column.everywhere("id"), DataCentre::id)
                .column(
                        Column.everywhere("state").rank(1),
                        dataCentre -> dataCentre.status().isPresent() ? "running" : "unreachable")
                .column(
                        Column.everywhere("time"),
                        status(known -> known.figures().time()))
                .column(Column.everywhere("shown"), status(DataCentreTable::shown))
                .column(
                        Column.everywhere("stalled"),
                        status(known -> known.figures().stalled()))
                .column(
                        Column.notPlain("linksTo").titled("links to").rank(2),
                        dataCentre -> new Cell.Names(dataCentre
                                .status()
                                .map(DataCentreTable::linksTo)
                                .orElse(List.of())))
                .column(Column.notPlain("clients").rank(3), status(DataCentreStatus::clients));
        local.ifPresent(run -> table.column(
                        Column.everywhere("process").rank(1),
                        dataCentre -> run.process(dataCentre.id()).state())
                .column(
                        Column.notPlain("pid").rank(5),
                        dataCentre -> run.process(dataCentre.id()).pid()));
        return table.column(
                        Column.notPlain("endpoint").rank(4),
                        dataCentre -> dataCentre.address().hostAndPort())
                .column(
                        Column.onlyData("reachable"),
                        dataCentre -> dataCentre.status().isPresent())
                .column(
                        Column.onlyJson("links"),
                        dataCentre -> LINKS.inside(
                                dataCentre.status().map(DataCentreStatus::links).orElse(List.of())))
                .column(
                        Column.onlyJson("accepting"),
                        dataCentre -> new Cell.Names(
                                dataCentre.status().map(DataCentreStatus::accepting).orElse(List.of()).stream()
                                        .map(String::valueOf)
                                        .toList()))
                .column(
                        Column.onlyJson("shownThrough"),
                        dataCentre -> SHOWN.inside(dataCentre
                                .status()
                                .map(known -> known.figures().applied())
                                .orElse(Map.of())
                                .entrySet()));
    }

    private static Function<DataCentre, Optional<?>> status(Function<DataCentreStatus, ?> value) {
        return dataCentre -> dataCentre.status().map(value);
    }

    private static long shown(DataCentreStatus status) {
        return status.figures().applied().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** {@code 2}, {@code 3 (5s)}, {@code 2 (cut)}. */
    private static List<String> linksTo(DataCentreStatus status) {
        return status.links().stream()
                .map(link -> {
                    boolean usual = link.state() == LinkStatus.State.UP
                            && link.delay().max().isZero();
                    String what =
                            link.state() == LinkStatus.State.UP ? link.delay().toString() : state(link);
                    return usual ? Integer.toString(link.to()) : link.to() + " (" + what + ")";
                })
                .toList();
    }

    /** Returns a line for each cut link, which plain output has no column for. */
    static List<String> cutLinks(RunView view) {
        return view.dataCentres().stream()
                .flatMap(from -> from.status().stream()
                        .flatMap(status -> status.links().stream())
                        .filter(link -> link.state() == LinkStatus.State.CUT)
                        .map(link -> "the link from " + from.id() + " to " + link.to() + " is cut"))
                .toList();
    }

    /** As people and programs read it. */
    static String state(LinkStatus link) {
        return link.state().name().toLowerCase(Locale.ROOT);
    }
}
