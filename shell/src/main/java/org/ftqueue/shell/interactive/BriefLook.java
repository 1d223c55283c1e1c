package org.ftqueue.shell.interactive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.shell.environment.ClusterChoice;

/** One look at a cluster by somebody who waits for it and does not want to wait long. */
public final class BriefLook {
    private static final Duration FOR_NODES = Duration.ofMillis(400);
    /** As long as a cluster that does not answer holds up the one who typed; enough on a busy machine. */
    private static final Duration FOR_WORDS = Duration.ofMillis(1_000);

    private static final Duration FOR_ONE_NODE = Duration.ofMillis(400);

    private BriefLook() {}

    /** What could be seen in time; whether anybody leads is not looked at. */
    public static ClusterSnapshot at(ClusterChoice cluster) throws InterruptedException {
        // A file names the nodes faster than they would themselves.
        ClusterSnapshot known =
                cluster.config().map(ClusterSnapshot::of).orElseGet(() -> ClusterSnapshot.look(cluster, FOR_NODES));
        List<ClusterSnapshot.Queue> queues = new ArrayList<>();
        List<String> users = new ArrayList<>();
        try (FtqClient client = connect(cluster)) {
            if (cluster.hasIdentities()) {
                users.addAll(Listings.users(client, FOR_WORDS.toNanos()));
            }
            Listings.queues(client, FOR_WORDS.toNanos(), queues::add);
        } catch (ExecutionException | TimeoutException | RuntimeException noneOrNotAll) {
            // What came in time is better than nothing.
        }
        return known.with(queues, users);
    }

    /** See {@link ItemLookup#ids}. */
    static List<Suggestion> items(Supplier<ClusterChoice> cluster, QueueRef queue, List<ItemState> states) {
        List<Suggestion> ids = new ArrayList<>();
        try (FtqClient client = connect(cluster.get())) {
            Listings.items(client, queue, states, FOR_WORDS.toNanos(), ids::add);
        } catch (ExecutionException | TimeoutException | RuntimeException noneOrNotAll) {
            // What came in time is better than nothing.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ids;
    }

    /** See {@link ItemLookup#schedules}. */
    static List<Suggestion> schedules(Supplier<ClusterChoice> cluster) {
        try (FtqClient client = connect(cluster.get())) {
            return client.schedules().get(FOR_WORDS.toNanos(), TimeUnit.NANOSECONDS).stream()
                    .map(ScheduleInfo::definition)
                    .map(schedule ->
                            new Suggestion(schedule.name(), schedule.timetable().toString()))
                    .toList();
        } catch (ExecutionException | TimeoutException | RuntimeException none) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** See {@link ItemLookup#batches}. */
    static List<Suggestion> batches(Supplier<ClusterChoice> cluster, String typed) {
        try (FtqClient client = connect(cluster.get())) {
            return Listings.batches(client, typed, FOR_WORDS.toNanos());
        } catch (ExecutionException | TimeoutException | RuntimeException none) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** See {@link ItemLookup#groups}. */
    static List<Suggestion> groups(Supplier<ClusterChoice> cluster, QueueRef queue) {
        try (FtqClient client = connect(cluster.get())) {
            return Listings.groups(client, queue, FOR_WORDS.toNanos());
        } catch (ExecutionException | TimeoutException | RuntimeException none) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static FtqClient connect(ClusterChoice cluster) {
        return FtqClient.connect(ClientOptions.of(cluster.nodes())
                .withDeadline(FOR_WORDS)
                .withAttemptTimeout(FOR_ONE_NODE)
                .withFollowLeader(false));
    }
}
