package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.wire.MessageIds;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A queue, followed by ids of its items. */
final class ItemArguments {
    @Parameters(
            arity = "0..*",
            paramLabel = "LABEL ID",
            description =
                    "The queue, and ids as 'ftq queue items' prints them, or SQS MessageIds. With --id, all arguments are job ids.")
    private List<String> words = List.of();

    @Option(names = "--id", paramLabel = "N", description = "Id of the queue, instead of its label.")
    private @Nullable Integer id;

    boolean namesQueue() {
        return id != null || !words.isEmpty();
    }

    QueueRef queue() {
        if (id != null) {
            return QueueRef.of(id);
        }
        if (words.isEmpty()) {
            throw Failure.usage("which queue? Give its label or --id N; 'ftq queue list' shows both");
        }
        return QueueRef.of(Invocation.checked(() -> Label.of(words.get(0))));
    }

    /** Replaces each SQS {@code MessageId} with the id of its item. Blocks while it searches. */
    void findMessageIds(Invocation shell) {
        words = new ArrayList<>(words);
        for (int i = id == null ? 1 : 0; i < words.size(); i++) {
            if (MessageIds.isOne(words.get(i))) {
                words.set(i, search(words.get(i), shell).toString());
            }
        }
    }

    /** Returns the ids in their order, each once. */
    List<ItemId> ids() {
        return words.stream()
                .skip(id == null ? 1 : 0)
                .map(ItemArguments::parse)
                .distinct()
                .toList();
    }

    /** Returns the queue as the person named it, for a message. */
    String display() {
        return id != null ? "id " + id : "'" + words.get(0) + "'";
    }

    /** Returns the words that name this queue and these items in a command. */
    List<String> words(List<ItemId> ids) {
        Stream<String> queue = id != null ? Stream.of("--id", id.toString()) : Stream.of("--", words.get(0));
        return Stream.concat(queue, ids.stream().map(ItemId::toString)).toList();
    }

    /** Returns the line for ids that the queue does not have; at least one. */
    String notFound(List<ItemId> ids) {
        return "queue " + display() + (ids.size() == 1 ? " has no item " : " has none of the items ") + some(ids)
                + (ids.size() == 1 ? "; it is" : "; they are")
                + " done, cancelled, deleted or in another queue, or the id is wrong";
    }

    /** Returns the first few ids, and how many follow. */
    static String some(List<ItemId> ids) {
        int shown = 10;
        return ids.stream().limit(shown).map(ItemId::toString).collect(Collectors.joining(", "))
                + (ids.size() > shown ? " and " + (ids.size() - shown) + " more" : "");
    }

    private ItemId search(String messageId, Invocation shell) {
        ItemFilter filter = ItemFilter.ALL.matching(MessageIds.EXACTLY + messageId);
        ItemListing listing = new ItemListing(new Operations(shell)::readNow, 1, 0);
        List<QueuedItem> found = new ArrayList<>();
        listing.list(queue(), filter, any -> true, found::addAll);
        listing.list(queue(), filter.in(ItemState.DONE), any -> true, found::addAll);
        if (found.isEmpty()) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "queue " + display() + " has no item with the MessageId " + messageId
                            + "; it is done, deleted or in another queue");
        }
        return found.get(0).id();
    }

    private static ItemId parse(String word) {
        try {
            return ItemId.parse(word);
        } catch (IllegalArgumentException other) {
            String lease = word.matches("[0-9]+(-[0-9]+){2}") ? "a lease, " : "";
            throw Failure.usage("'" + Fitting.cut(word, 60) + "' is " + lease + other.getMessage());
        }
    }
}
