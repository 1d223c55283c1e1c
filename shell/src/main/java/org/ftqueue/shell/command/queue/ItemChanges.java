package org.ftqueue.shell.command.queue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Table;

/** Deletes, cancels or retries the items that a command names, in as many requests as that takes, and keeps the state that each had. */
final class ItemChanges {
    private final ItemArguments arguments;
    private final Operations operations;
    private final int mostIds;
    private final Map<ItemId, Optional<ItemState>> states = new LinkedHashMap<>();
    private final Operations.Done last;

    /**
     * Sends the requests and blocks until all are answered.
     *
     * @param name    of the shell command, with the options that the requests depend on
     * @param command makes the request for some ids
     */
    ItemChanges(String name, ItemArguments arguments, Function<List<ItemId>, QueueCommand> command, Invocation shell) {
        List<ItemId> ids = arguments.ids();
        if (ids.isEmpty()) {
            throw Failure.usage("which item? 'ftq queue " + name + " LABEL ID…'; 'ftq queue items' prints ids");
        }
        this.arguments = arguments;
        PartialWork work = new PartialWork(shell);
        this.operations = work.operations();
        // A retry from the start is limited by the bytes of its items. Smaller steps after a refusal would not suit
        // --request-id.
        this.mostIds = command.apply(ids.subList(0, 1)) instanceof JobCommand.RetryFromStart ? 1 : QueueCommand.MAX_IDS;
        this.last = work.run(failure -> position(failure, name, ids.subList(states.size(), ids.size())), () -> {
            Operations.Done done = step(ids, command);
            while (states.size() < ids.size()) {
                done = step(ids.subList(states.size(), ids.size()), command);
            }
            return done;
        });
    }

    private Failure position(Failure failure, String name, List<ItemId> left) {
        if (states.isEmpty()) {
            return failure;
        }
        return left.isEmpty()
                ? failure.at("all ids are done")
                : failure.at(new Failure.Step(
                        "the first " + states.size() + " ids are done; continue with those from " + left.get(0) + " on",
                        Stream.concat(Stream.of(("queue " + name).split(" ")), arguments.words(left).stream())
                                .toList()));
    }

    private Operations.Done step(List<ItemId> left, Function<List<ItemId>, QueueCommand> command) {
        List<ItemId> ids = left.subList(0, Math.min(left.size(), mostIds));
        Operations.Done done =
                states.isEmpty() ? operations.change(command.apply(ids)) : operations.changeAnew(command.apply(ids));
        List<Optional<ItemState>> before =
                ItemOps.DELETE.decodeReply(done.applied().reply());
        for (int i = 0; i < ids.size(); i++) {
            states.put(ids.get(i), before.get(i));
        }
        return done;
    }

    /** Returns the ids of the items that were in this state; with an empty state, those that were not found. */
    List<ItemId> had(Optional<ItemState> state) {
        return states.keySet().stream()
                .filter(id -> state.equals(states.get(id)))
                .toList();
    }

    /** Says that the handlers of the items which were leased have not ended yet. */
    void warnOfRunning(Output output) {
        List<ItemId> leased = had(Optional.of(ItemState.LEASED));
        if (!leased.isEmpty()) {
            output.remark("may still be running: " + ItemArguments.some(leased)
                    + "; until its worker notices, the next job of its group or schedule can run beside it");
        }
    }

    /**
     * Prints how many items were changed.
     *
     * @param done    what was done to them, and the name of the number in JSON
     * @param changed the states in which the command changes an item
     * @throws Failure if an item was not found
     */
    ExitCode print(String done, Set<ItemState> changed) {
        long count = states.values().stream()
                .flatMap(Optional::stream)
                .filter(changed::contains)
                .count();
        List<ItemId> missing = had(Optional.empty());
        if (!missing.isEmpty()) {
            String others = count == 0 ? "" : "; " + count + (count == 1 ? " other was " : " others were ") + done;
            throw new Failure(ExitCode.REJECTED, arguments.notFound(missing) + others);
        }
        Cell items = new Table<Map.Entry<ItemId, Optional<ItemState>>>()
                .column(Column.onlyJson("id"), Map.Entry::getKey)
                .column(Column.onlyJson("was"), each -> each.getValue().map(ItemState::word))
                .inside(states.entrySet());
        return operations.print(last, Field.everywhere(done, count), Field.onlyJson("items", items));
    }
}
