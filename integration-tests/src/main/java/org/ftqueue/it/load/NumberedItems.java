package org.ftqueue.it.load;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;

/**
 * The only producer and consumer of a queue. The bytes of an item follow from its number, so a backlog of any length is checked
 * without a history: a method throws {@link IllegalStateException} for an item that is not the next one, byte for byte. Uses only
 * what the client library of the previous release has. Methods block. Not thread-safe.
 */
public final class NumberedItems {
    private static final int BATCH_BYTES = 512 << 10;
    private static final int MOST_AT_ONCE = QueueCommand.Transaction.MAX_OPERATIONS;
    private static final Duration LEASE = Duration.ofHours(1);
    private static final Duration SPACE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private final FtqClient client;
    private final String label;
    private final QueueRef queue;
    private final int meanBytes;
    private long first;
    private long end;
    private boolean waitsForSpace;
    private Optional<Rotation> rotation = Optional.empty();

    /**
     * Uses an empty queue.
     *
     * @param meanBytes 64 to 500,000; items have between half of that and one and a half times as much
     */
    public NumberedItems(FtqClient client, String label, int meanBytes) {
        this(client, label, meanBytes, 0, 0);
    }

    /** Uses a queue that has the items from {@code first} to before {@code end}. */
    public NumberedItems(FtqClient client, String label, int meanBytes, long first, long end) {
        this.client = client;
        this.label = label;
        this.queue = QueueRef.of(Label.of(label));
        this.meanBytes = meanBytes;
        this.first = first;
        this.end = end;
    }

    /** Returns the text with which an item begins, by which it can be found in a file. */
    public static String mark(String label, long number) {
        return "<" + label + "#" + number + ">";
    }

    /** Returns the number of an item. */
    public static long numberOf(byte[] item) {
        String text = new String(item, StandardCharsets.ISO_8859_1);
        return Long.parseLong(text.substring(text.indexOf('#') + 1, text.indexOf('>')));
    }

    /** Returns the label of the queue. */
    public String label() {
        return label;
    }

    /** Returns the mean length of the items. */
    public int meanBytes() {
        return meanBytes;
    }

    /** Returns the number of the next item to be consumed. */
    public long first() {
        return first;
    }

    /** Returns the number of the next item to be pushed. */
    public long end() {
        return end;
    }

    /** Returns how many items fit one request. */
    public int batch() {
        return Math.max(1, Math.min(MOST_AT_ONCE, BATCH_BYTES / meanBytes));
    }

    /** Pushes about so many bytes of items; throws if one is refused. */
    public void pushBytes(long bytes) {
        long goal = end + bytes / meanBytes;
        while (end < goal) {
            require(tryPush((int) Math.min(batch(), goal - end)));
        }
    }

    /** Pushes until the cluster refuses, and returns the refusal; throws if it accepts more than {@code mostBytes}. */
    public Outcome.Rejected pushUntilRefused(long mostBytes) {
        for (long goal = end + mostBytes / meanBytes; end < goal; ) {
            Optional<Outcome.Rejected> refusal = tryPush(batch());
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        throw new IllegalStateException("queue '" + label + "' has accepted " + mostBytes + " bytes");
    }

    /** Pushes so many items in one request; returns its refusal, if there is one. */
    public Optional<Outcome.Rejected> tryPush(int count) {
        if (rotation.isPresent()) {
            Rotation turns = rotation.get();
            return refusal(client.transaction(pushesOfTenants(count, turns.tenants())), replies -> {
                end += count;
                turns.pushed(count);
            });
        }
        List<byte[]> items = new ArrayList<>();
        while (items.size() < count) {
            items.add(item(end + items.size()));
        }
        return refusal(client.push(queue, items), size -> end += count);
    }

    /**
     * Makes the empty queue fair, and gives the items to so many tenants in rotation. From then on, an item must be the next of its
     * tenant, and {@link #first} only counts the consumed ones. Needs level 5, and its client library.
     *
     * @param passed gets one line for each delivery out of turn, which is right only while another tenant is stalled
     */
    public void shareAmong(int count, Consumer<String> passed) {
        client.groups(queue).makeFair().join();
        rotation = Optional.of(new Rotation(count, passed));
    }

    /** Returns one push for each tenant, so the items are stored in another order than they are delivered in. */
    private List<QueueCommand> pushesOfTenants(int count, int tenants) {
        List<QueueCommand> pushes = new ArrayList<>();
        for (long from = end; from < end + Math.min(count, tenants); from++) {
            List<byte[]> items = LongStream.iterate(from, number -> number < end + count, number -> number + tenants)
                    .mapToObj(this::item)
                    .toList();
            pushes.add(new QueueCommand.Push(queue, items, PushOptions.NONE.inGroup(Label.of("t" + from % tenants))));
        }
        return pushes;
    }

    /** Pops up to so many items in one request; returns its refusal, if there is one. */
    public Optional<Outcome.Rejected> tryPop(int count) {
        return refusal(client.pop(queue, count), items -> items.forEach(this::check));
    }

    /** Takes up to so many items and acknowledges them; returns the refusal of the take, if there is one. */
    public Optional<Outcome.Rejected> tryTake(int count) {
        return refusal(client.take(List.of(queue), count, LEASE, Duration.ZERO), items -> {
            List<QueueCommand> acknowledgements = new ArrayList<>();
            for (LeasedItem taken : items) {
                check(taken.item());
                acknowledgements.add(new QueueCommand.Acknowledge(taken.lease()));
            }
            acknowledge(acknowledgements);
        });
    }

    private void acknowledge(List<QueueCommand> acknowledgements) {
        long deadline = System.nanoTime() + SPACE_TIMEOUT.toNanos();
        while (true) {
            Optional<Outcome.Rejected> refusal = refusal(client.transaction(acknowledgements), replies -> {});
            if (refusal.isEmpty()
                    || !waitsForSpace
                    || refusal.get().reason() != Reason.NO_SPACE
                    || System.nanoTime() - deadline > 0) {
                require(refusal);
                return;
            }
            LockSupport.parkNanos(RETRY_PAUSE.toNanos());
        }
    }

    /** From now on repeats an acknowledgement that gets {@code NO_SPACE}, for a cluster whose disks another program fills. */
    void waitForSpace() {
        waitsForSpace = true;
    }

    /** Consumes the items before this number, by pops and takes in turn; returns the refusal that ended it early, if one did. */
    public Optional<Outcome.Rejected> tryDrainTo(long number) {
        Optional<Outcome.Rejected> refusal = Optional.empty();
        for (boolean pop = true; first < number && refusal.isEmpty(); pop = !pop) {
            int count = (int) Math.min(batch(), number - first);
            refusal = pop ? tryPop(count) : tryTake(count);
        }
        return refusal;
    }

    /** Consumes the items before this number; throws if a request is refused. */
    public void drainTo(long number) {
        require(tryDrainTo(number));
    }

    /** Consumes all items; throws if a request is refused, or if the queue has more than was pushed. */
    public void drain() {
        drainTo(end);
        long left = client.size(queue).join();
        if (left != 0) {
            throw new IllegalStateException("queue '" + label + "' has " + left + " items more than were pushed");
        }
    }

    private byte[] item(long number) {
        SplittableRandom random = new SplittableRandom(number);
        byte[] item = new byte[meanBytes / 2 + random.nextInt(meanBytes + 1)];
        random.nextBytes(item);
        byte[] mark = mark(label, number).getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(mark, 0, item, 0, mark.length);
        return item;
    }

    private long claimedNumber(byte[] item) {
        try {
            return numberOf(item);
        } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
            // The comparison of its bytes reports it.
            return first;
        }
    }

    private void check(byte[] item) {
        long due = rotation.map(turns -> turns.delivered(claimedNumber(item))).orElse(first);
        byte[] expected = item(due);
        if (!Arrays.equals(item, expected)) {
            int shown = Math.min(item.length, mark(label, due).length());
            throw new IllegalStateException("queue '" + label + "' gave " + item.length + " bytes that begin with "
                    + new String(item, 0, shown, StandardCharsets.US_ASCII) + " for item " + due
                    + "; they differ at byte " + Arrays.mismatch(item, expected));
        }
        first++;
    }

    private static <T> Optional<Outcome.Rejected> refusal(CompletableFuture<T> request, Consumer<T> applied) {
        T answer;
        try {
            answer = request.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedException refused) {
                return Optional.of(
                        new Outcome.Rejected(Optional.empty(), refused.reason(), String.valueOf(refused.getMessage())));
            }
            throw e;
        }
        applied.accept(answer);
        return Optional.empty();
    }

    private void require(Optional<Outcome.Rejected> refusal) {
        if (refusal.isPresent()) {
            throw new IllegalStateException(this + ": " + refusal.get());
        }
    }

    @Override
    public String toString() {
        return "queue '" + label + "' with the items from " + first + " to before " + end;
    }
}
