package org.ftqueue.shell.command.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Query.ListSchedules;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.shell.render.Table;
import org.ftqueue.view.ScheduleView;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {
            "List schedules with their next due times and their last results.",
            "Times are in the zone of each schedule. JSON has the next three. A paused schedule has none.",
            "Plain output has six columns, separated by tabs: name, when, queue, next, last, result."
        },
        footer = {"", "Examples:", "  ftq schedule list", "  ftq schedule list -o json"})
final class ScheduleList extends ReadingCommand {
    private static final int LONGEST_FLAGS = 200;

    /** Programs find only times in the column {@code next}, and the pause in a column of its own. */
    private static Table<ScheduleInfo> table(boolean forPeople) {
        Map<String, Function<ScheduleInfo, ?>> fields = ScheduleView.create().fields();
        Function<ScheduleInfo, ?> next = Objects.requireNonNull(fields.get("next"));
        return Table.ofView(fields)
                .show(
                        Column.everywhere("name"),
                        Column.everywhere("when").rank(1),
                        Column.everywhere("queue"),
                        Column.everywhere("next"),
                        Column.everywhere("last").rank(2),
                        Column.everywhere("result"),
                        Column.onlyJson("nextTimes"))
                .value("next", info -> forPeople && info.paused() ? "paused" : next.apply(info));
    }

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        List<ScheduleInfo> all = new ArrayList<>();
        Optional<ListSchedules> next = Optional.of(ListSchedules.FIRST);
        Operations.Done done;
        do {
            ListSchedules query = next.orElseThrow();
            done = operations.read(query, false);
            ScheduleInfo.Page page =
                    ScheduleOps.LIST_SCHEDULES.decodeReply(done.applied().reply());
            all.addAll(page.schedules());
            next = page.next();
        } while (next.isPresent());
        ExitCode code = shell.print(table(shell.output().forPeople()).of("schedules", all, done.position()));
        if (shell.output().forPeople()) {
            all.forEach(info -> unlessEmpty(flags(options(info)))
                    .ifPresent(flags -> shell.output().remark(info.definition().name() + " pushes with " + flags)));
            all.forEach(info -> info.last()
                    .flatMap(run -> unlessEmpty(run.failure()))
                    .ifPresent(why -> shell.output().remark(info.definition().name() + " failed: " + why)));
        }
        return code;
    }

    private static PushOptions options(ScheduleInfo info) {
        return info.definition().options();
    }

    /** Returns the options as they are typed, or their beginning. The table has no space for them. */
    private static String flags(PushOptions options) {
        List<String> words = new ArrayList<>();
        options.unique().ifPresent(key -> words.add(options.untilDone() ? "--unique --until done" : "--unique"));
        if (options.ttlMillis() > 0) {
            words.addAll(List.of("--ttl", Durations.format(Duration.ofMillis(options.ttlMillis()))));
        }
        options.group().ifPresent(group -> words.addAll(List.of("--group", group.toString())));
        options.attributes().values().forEach((name, value) -> words.addAll(List.of("--attr", name + "=" + value)));
        return Fitting.cut(ShellWord.line(words), LONGEST_FLAGS);
    }

    private static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
