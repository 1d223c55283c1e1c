package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;

/** One run of {@code ftq queue resume --all}. */
final class ResumeAll {
    private static final int MOST_NAMED = 100;

    private final Invocation shell;
    private final PartialWork work;
    private final AtomicLong resumed = new AtomicLong();
    private final List<String> named = new ArrayList<>();

    ResumeAll(Invocation shell) {
        this.shell = shell;
        this.work = new PartialWork(shell);
    }

    /** Resumes the paused queues without these labels. If a label names no queue, it resumes none. */
    ExitCode run(List<String> except) {
        long count = work.run(
                failure -> PartialWork.repeatable(failure, resumed.get(), "queue", "resumed"),
                () -> resume(ids(except)));
        if (shell.output().forPeople() && !named.isEmpty()) {
            shell.output().remark("resumed: " + String.join(", ", named) + (count > named.size() ? ", ..." : ""));
        }
        return shell.print(Result.one(Field.everywhere("resumed", count)));
    }

    private Set<Integer> ids(List<String> labels) {
        return labels.stream()
                .map(label -> new Query.Id(Invocation.checked(() -> Label.of(label))))
                .map(query -> (int) work.operations().readNow(query).number())
                .collect(Collectors.toSet());
    }

    private long resume(Set<Integer> except) {
        QueuePages.describe("*", query -> work.operations().readNow(query).applied(), queue -> {
            Label label = queue.summary().label();
            if (queue.settings().paused() && !except.contains(queue.summary().id())) {
                resumed.addAndGet(work.operations()
                        .changeAnew(new QueueCommand.Resume(QueueRef.of(label)))
                        .number());
                if (named.size() < MOST_NAMED) {
                    named.add(ShellWord.of(label));
                }
            }
        });
        return resumed.get();
    }
}
