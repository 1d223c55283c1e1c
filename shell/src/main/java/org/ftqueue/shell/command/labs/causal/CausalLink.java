package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.lab.causal.client.CausalOperator;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.config.LinkConfig;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.ftqueue.lab.causal.wire.DataCentreStatus;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.ftqueue.shell.command.labs.causal.client.ClientFailure;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "link",
        description = {
            "Show links between data centres, or slow, cut and heal one.",
            "Links are one-way: 1 3 carries writes from data centre 1 to 3. Without arguments, shows all links.",
            "  delay DELAY  delay future writes: 0s, 250ms, 5s, or a random time such as 1s..5s",
            "  cut          close the connection, drop the writes in flight, and stop sending",
            "  heal         reconnect, and send the writes that the receiver is missing",
            "  show         show the link without changing it",
            "A change lasts until the sending data centre stops. The configuration file is not changed.",
            "Plain output has five columns, separated by tabs: from, to, state, delay, onTheWay."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal link",
            "  ftq causal link 1 3 delay 5s",
            "  ftq causal link 1 3 cut",
            "  ftq causal link 1 3 heal"
        })
final class CausalLink extends ReadingCommand {
    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("from"),
            Column.everywhere("to"),
            Column.everywhere("state"),
            Column.everywhere("delay"),
            Column.everywhere("onTheWay").titled("in flight"));

    private static final List<String> ACTIONS = List.of("delay", "cut", "heal", "show");

    /** What can be done to a link, to complete from. */
    static final class Words implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ACTIONS.iterator();
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FROM",
            completionCandidates = DataCentreWords.class,
            description = "The sending data centre: 1, 2, 3, …")
    private String from;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TO",
            completionCandidates = DataCentreWords.class,
            description = "The receiving data centre.")
    private String to;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "ACTION",
            completionCandidates = Words.class,
            description = "delay, cut, heal or show.")
    private String action;

    @Parameters(
            index = "3",
            arity = "0..1",
            paramLabel = "DELAY",
            description = "With delay: the link's delay, such as 5s.")
    private String delay;

    @Mixin
    private RunOption run;

    @Override
    public boolean onlyReads() {
        return action == null || action.equals("show");
    }

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        CausalConfig config = run.config(shell);
        if (from == null) {
            return show(config, Optional.empty(), shell);
        }
        LinkConfig link = link(config);
        Optional<LinkChange> change = change();
        return change.isPresent()
                ? change(config.dataCentre(link.from()), link, change.get(), shell)
                : show(config, Optional.of(link), shell);
    }

    private LinkConfig link(CausalConfig config) {
        if (to == null) {
            throw Failure.usage("a link has two ends; for example: ftq causal link " + ShellWord.of(from) + " 3 cut");
        }
        int first = RunOption.dataCentre(config, from).id();
        int second = RunOption.dataCentre(config, to).id();
        return Invocation.checked(() -> new LinkConfig(first, second, LinkDelay.NONE));
    }

    /** Empty if it is only to be shown. */
    private Optional<LinkChange> change() {
        String wanted = action == null ? "show" : action;
        if (!ACTIONS.contains(wanted)) {
            throw Failure.usage("'" + wanted + "' cannot be done to a link; there are delay, cut, heal and show");
        }
        if (wanted.equals("delay") && delay == null) {
            throw Failure.usage("how long? For example: ftq causal link " + ShellWord.of(from) + " " + ShellWord.of(to)
                    + " delay 5s");
        }
        if (!wanted.equals("delay") && delay != null) {
            throw Failure.usage("unexpected argument '" + delay + "'; only 'delay' takes one");
        }
        return switch (wanted) {
            case "delay" -> Optional.of(new LinkChange.Delay(Invocation.checked(() -> LinkDelay.parse(delay))));
            case "cut" -> Optional.of(new LinkChange.Cut());
            case "heal" -> Optional.of(new LinkChange.Heal());
            default -> Optional.empty();
        };
    }

    private static ExitCode change(DataCentreConfig origin, LinkConfig link, LinkChange change, Invocation shell) {
        List<String> subject = List.of(link.from() + " to " + link.to());
        if (change instanceof LinkChange.Cut) {
            shell.state()
                    .beforeFault(
                            new Fault(Fault.Kind.NETWORK, subject, "link " + link.from() + " " + link.to() + " cut"));
        }
        try {
            DataCentreStatus status = CausalOperator.change(
                            RunView.address(origin), link.to(), change, shell.deadline())
                    .join();
            if (change instanceof LinkChange.Heal) {
                shell.state().repaired(Fault.Kind.NETWORK, subject);
            }
            return shell.print(result(rows(status, Optional.of(link))));
        } catch (CompletionException e) {
            throw ClientFailure.of("data centre " + origin.id(), e.getCause());
        }
    }

    private static ExitCode show(CausalConfig config, Optional<LinkConfig> link, Invocation shell) {
        RunView view = RunView.of(config, shell.patience());
        List<List<Cell>> rows = new ArrayList<>();
        for (RunView.DataCentre dataCentre : view.dataCentres()) {
            if (dataCentre.status().isPresent()) {
                rows.addAll(rows(dataCentre.status().get(), link));
            } else {
                rows.addAll(unreachable(config, dataCentre.id(), link));
            }
        }
        shell.print(result(rows));
        boolean noneAnswers = link.map(one -> !view.answering().contains(one.from()))
                .orElse(view.answering().isEmpty());
        return noneAnswers ? ExitCode.UNAVAILABLE : ExitCode.APPLIED;
    }

    private static Result result(List<List<Cell>> rows) {
        return Result.rows("links", COLUMNS, rows);
    }

    private static List<List<Cell>> rows(DataCentreStatus status, Optional<LinkConfig> wanted) {
        return status.links().stream()
                .filter(link -> isWanted(wanted, status.dataCentre(), link.to()))
                .map(link -> Cell.row(
                        status.dataCentre(),
                        link.to(),
                        DataCentreTable.state(link),
                        link.delay().toString(),
                        link.onTheWay()))
                .toList();
    }

    /** Links of a data centre that does not answer are rows like others. */
    private static List<List<Cell>> unreachable(CausalConfig config, int origin, Optional<LinkConfig> wanted) {
        return config.dataCentres().stream()
                .filter(dataCentre -> dataCentre.id() != origin && isWanted(wanted, origin, dataCentre.id()))
                .map(dataCentre -> Cell.row(origin, dataCentre.id(), "unreachable", Cell.ABSENT, Cell.ABSENT))
                .toList();
    }

    private static boolean isWanted(Optional<LinkConfig> wanted, int origin, int end) {
        return wanted.isEmpty() || wanted.get().from() == origin && wanted.get().to() == end;
    }
}
