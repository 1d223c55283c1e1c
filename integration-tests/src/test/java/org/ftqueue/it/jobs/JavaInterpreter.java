package org.ftqueue.it.jobs;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.relay.Sql;

/** Runs programs on Java's worker, with {@link Once}. */
final class JavaInterpreter implements Interpreter {
    private static final int ATTEMPTS = 3;
    private static final ThreadLocal<Boolean> LOSES_COMMIT_ANSWER = ThreadLocal.withInitial(() -> false);

    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("job-thread"));
    private final JobDatabase database;
    private final DataSource source;
    private final Once once;

    JavaInterpreter(JobDatabase database) {
        this.database = database;
        this.source = database.source(JavaInterpreter::losingAnswers);
        this.once = Once.in(source);
    }

    private static Connection losingAnswers(Connection connection) {
        LOSES_COMMIT_ANSWER.remove();
        return (Connection) Proxy.newProxyInstance(
                JavaInterpreter.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(connection, arguments);
                        if (method.getName().equals("commit") && LOSES_COMMIT_ANSWER.get()) {
                            LOSES_COMMIT_ANSWER.remove();
                            throw new SQLException("the answer to the commit is lost");
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    @Override
    public CompletableFuture<String> start(NodeAddress node, String queue, boolean graceful, Director director) {
        FtqClient client = FtqClient.connect(ClientOptions.of(List.of(node)).withOnlyThese());
        Run run = new Run(client, queue, graceful, director);
        Worker worker = client.work(WorkOptions.of(queue).withCount(1).withLease(Duration.ofHours(1)), run::handle);
        run.worker.complete(worker);
        return worker.ended()
                .handleAsync(
                        (nothing, failure) -> {
                            client.close();
                            return failure == null ? run.thrown : failure.toString();
                        },
                        threads);
    }

    @Override
    public void close() {
        Once.removeDatabase(source);
        threads.shutdownNow();
    }

    private static final class PlannedFailure extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** {@code transaction} is null outside once. */
    private record Scope(int index, Connection transaction) {}

    private final class Run {
        private final CompletableFuture<Worker> worker = new CompletableFuture<>();
        private final Set<String> failedAt = ConcurrentHashMap.newKeySet();
        private final FtqClient client;
        private final String queue;
        private final boolean graceful;
        private final Director director;
        private WorkItem item;
        private volatile String thrown = "";

        Run(FtqClient client, String queue, boolean graceful, Director director) {
            this.client = client;
            this.queue = queue;
            this.graceful = graceful;
            this.director = director;
        }

        void handle(WorkItem taken) throws Exception {
            item = taken;
            try {
                body(Statement.parse(item.text()), new Scope(0, null));
            } catch (Exception | Error e) {
                thrown = e.toString();
                throw e;
            }
        }

        /** Returns the value for a step or once. */
        private String body(Statement block, Scope scope) throws Exception {
            for (Statement statement : block.body()) {
                execute(statement, scope);
            }
            if (block.verb().hasEndPoint()) {
                reach(block.endPoint(scope.index));
            }
            return "null";
        }

        private void execute(Statement statement, Scope scope) throws Exception {
            reach(statement.point(scope.index));
            String name = statement.name(scope.index);
            Once.Effect effect = transaction -> body(statement, new Scope(scope.index, transaction));
            switch (statement.verb()) {
                case JOB -> throw new IllegalArgumentException("jobs do not nest");
                case WRITE -> Sql.run(scope.transaction, "INSERT INTO writes (job, name) VALUES (?, ?)", queue, name);
                case PUSH -> item.push(queue + "-out", name);
                case ENQUEUE -> {
                    // Spring's push does this.
                    var push = new QueueCommand.Push(QueueRef.of(Label.of(queue + "-out")), List.of(Item.of(name)));
                    JobRun.of(item).pushRemembered(push, push);
                }
                case FAIL -> throw new PlannedFailure();
                case FLAKY -> {
                    if (failedAt.add(statement.point(scope.index))) {
                        throw new PlannedFailure();
                    }
                }
                case PAUSE -> Thread.sleep(5);
                case ONCE -> once.run(item, name, effect);
                case KEYED_ONCE -> once.withKey(queue).run(item, name, effect);
                case UNDO -> {
                    Savepoint savepoint = scope.transaction.setSavepoint();
                    body(statement, scope);
                    scope.transaction.rollback(savepoint);
                }
                case STEP -> item.step(name, () -> body(statement, scope));
                case TRY -> {
                    try {
                        body(statement, scope);
                    } catch (PlannedFailure expected) {
                        // The job goes on.
                    }
                }
                case RETRY -> retry(statement, scope);
                case THREADS -> inParallel(statement.body(), scope);
                case IF_WRITTEN, IF_UNWRITTEN -> {
                    if (database.writes(queue).contains(name) == (statement.verb() == Statement.Verb.IF_WRITTEN)) {
                        body(statement, scope);
                    }
                }
                case EACH_UNWRITTEN -> {
                    List<String> written = database.writes(queue);
                    for (int i = 0; i < statement.count(); i++) {
                        if (!written.contains(statement.name(i))) {
                            body(statement, new Scope(i, null));
                        }
                    }
                }
                case EACH_UNSAVED -> {
                    for (int i = Integer.parseInt(item.checkpoints().getOrDefault(name, "0"));
                            i < statement.count();
                            i++) {
                        body(statement, new Scope(i, null));
                        item.checkpoint(name, Integer.toString(i + 1));
                    }
                }
            }
        }

        private void retry(Statement block, Scope scope) throws Exception {
            for (int attempt = 1; ; attempt++) {
                try {
                    body(block, scope);
                    return;
                } catch (Exception e) {
                    if (attempt == ATTEMPTS) {
                        throw e;
                    }
                }
            }
        }

        private void inParallel(List<Statement> statements, Scope scope) {
            CompletableFuture.allOf(statements.stream()
                            .map(statement -> CompletableFuture.runAsync(
                                    () -> {
                                        try {
                                            execute(statement, scope);
                                        } catch (Exception e) {
                                            throw new CompletionException(e);
                                        }
                                    },
                                    threads))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }

        private void reach(String point) throws IOException {
            while (true) {
                switch (director.at(point, item.lease())) {
                    case GO_ON -> {
                        return;
                    }
                    case THROW -> throw new IOException("a fault");
                    case DIE -> {
                        client.abort();
                        throw new AssertionError("killed");
                    }
                    case STOP -> worker.join().stop(graceful ? Duration.ofHours(1) : Duration.ZERO);
                    case AWAIT_INTERRUPT -> {
                        item.progress(0, 1);
                        // On another thread, so that the interrupt stays pending on this one.
                        CompletableFuture.runAsync(
                                        () -> await().dontCatchUncaughtExceptions()
                                                .pollInterval(Duration.ofMillis(2))
                                                .until(item::wasInterrupted),
                                        threads)
                                .join();
                    }
                    case LOSE_COMMIT_ANSWER -> LOSES_COMMIT_ANSWER.set(true);
                }
            }
        }
    }
}
