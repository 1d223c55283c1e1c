package org.ftqueue.internal.worker;

import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.GroupHoldText;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.BeforeEach;

/** Workers on the queues 'jobs' and 'results', in virtual time. A handler does its work at the end of the time that it takes. */
public abstract class WorkerFixture {
    public static final QueueRef RESULTS = QueueRef.of(Label.of("results"));
    public static final ClientOptions OPTIONS = ClientOptions.of(NodeAddress.parseList("127.0.0.1:1"))
            .withDeadline(Duration.ofSeconds(1))
            .withAttemptTimeout(Duration.ofMillis(300));

    /** Its backoff is always one second. */
    public static final WorkOptions JOBS =
            WorkOptions.of("jobs").withDelays(Duration.ofSeconds(1), Duration.ofSeconds(1));

    public static final long SECOND = 1_000;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;

    static final Optional<Identity> ADMIN = Optional.of(Identity.client("admin"));

    public final List<String> heard = new ArrayList<>();
    final List<String> backPressure = new ArrayList<>();

    /** For each death, the end of its line in the log. */
    final List<String> deathNotes = new ArrayList<>();

    public final List<String> handled = new ArrayList<>();
    public UnreliableCluster cluster = new UnreliableCluster();
    public FtqClient client = cluster.client(OPTIONS);
    private SessionId session = new SessionId(new Position(1, 0));
    private long number = 1;

    /** Returns the level at which each test begins. */
    Level level() {
        return Level.NEWEST;
    }

    @BeforeEach
    public void prepare() {
        cluster.raiseLevel(level());
        session = new SessionId(((Outcome.Applied) cluster.order(Envelope.open().by(ADMIN))).position());
        number = 0;
        order(new QueueCommand.Create(Label.of("results")));
    }

    /** Beside all clients, and without fail. */
    public Outcome order(QueueCommand command) {
        RequestId id = new RequestId(session, ++number);
        return cluster.order(Envelope.command(Machine.QUEUE, id, number - 1, QueueOps.encode(command))
                .by(ADMIN));
    }

    public Outcome order(AccessCommand command) {
        return cluster.order(Rig.request(session, ++number, number - 1, command).by(ADMIN));
    }

    public void push(String... items) {
        order(new Push(QUEUE, Stream.of(items).map(Item::of).toList()));
    }

    public void allowDeliveries(int most) {
        order(new QueueCommand.SetOptions(QUEUE, new QueueOptions(most, Optional.empty())));
    }

    public List<String> popAll(QueueRef queue) {
        return order(new Pop(queue, 1_000, false)) instanceof Outcome.Applied applied
                ? Replies.items(applied).stream().map(Item::text).toList()
                : List.of();
    }

    /** Lists 'jobs' with its dead letters. */
    public List<QueuedItem> items() {
        var query = new QueueCommand.Query.Items(QUEUE, ItemFilter.ALL, Optional.empty(), 100, 100);
        Outcome page = cluster.order(
                Envelope.read(Machine.QUEUE, QueueOps.encode(query)).by(ADMIN));
        return ItemOps.ITEMS.decodeReply(((Outcome.Applied) page).reply()).items();
    }

    public WorkLoop work(WorkOptions options, long handlerMillis, WorkHandler handler) {
        return work(client, options, handlerMillis, handler);
    }

    public WorkLoop work(FtqClient worker, WorkOptions options, long handlerMillis, WorkHandler handler) {
        return start(worker, options, task -> cluster.schedule(handlerMillis, task), handler);
    }

    /** For handlers that block. */
    WorkLoop workOnThreads(WorkOptions options, WorkHandler handler) {
        return start(client, options, cluster.handlers(), handler);
    }

    private WorkLoop start(FtqClient worker, WorkOptions options, Executor handlers, WorkHandler handler) {
        WorkLoop loop = new WorkLoop(
                new Requests(worker.dispatcher()),
                options,
                handler,
                new Heard(),
                handlers,
                Runnable::run,
                Randomness.seeded(1),
                ProcessTurns.ofAWorkersProcess());
        cluster.execute(loop::start);
        return loop;
    }

    public void note(WorkItem item) {
        handled.add(item.text());
    }

    private final class Heard implements WorkListener {
        @Override
        public void done(WorkItem item) {
            heard.add("done " + item.text());
        }

        @Override
        public void failed(WorkItem item, Throwable why, Duration delay) {
            heard.add("failed " + item.text() + " " + delay.toMillis());
        }

        @Override
        public void returned(WorkItem item, Throwable why, Duration delay) {
            heard.add("returned " + item.text() + " " + delay.toMillis());
        }

        @Override
        public void dead(WorkItem item, Throwable why, Optional<Label> deadLetters) {
            deathNotes.add(GroupHoldText.afterDeath(item.groupHold()));
            heard.add("dead " + item.text()
                    + deadLetters.map(label -> " in " + label).orElse(""));
        }

        @Override
        public void blocked(WorkItem item, Throwable why) {
            heard.add("blocked " + item.text());
        }

        @Override
        public void queueHeldBack(String why, boolean forSpace) {
            (forSpace ? backPressure : heard).add(why);
        }

        @Override
        public void leftInQueue(String why) {
            heard.add(why);
        }

        @Override
        public void resultNotKept(WorkItem item, String why) {
            heard.add("not kept " + item.text() + ": " + why);
        }

        @Override
        public void checkpointBlocked(WorkItem item, String name, Throwable why) {
            heard.add("blocked " + item.text() + " at " + name);
        }

        @Override
        public void stopped(WorkItem item) {
            heard.add("stopped " + item.text());
        }

        @Override
        public void cancelled(WorkItem item) {
            heard.add("cancelled " + item.text());
        }

        @Override
        public void lost(WorkItem item) {
            heard.add("lost " + item.text());
        }

        @Override
        public void unsettled(WorkItem item) {
            heard.add("unsettled " + item.text());
            WorkListener.super.unsettled(item);
        }

        @Override
        public void overdue(WorkItem item) {
            heard.add("overdue " + item.text());
        }

        @Override
        public void disconnected(String why) {
            heard.add("disconnected");
        }

        @Override
        public void connected() {
            heard.add("connected");
        }
    }
}
