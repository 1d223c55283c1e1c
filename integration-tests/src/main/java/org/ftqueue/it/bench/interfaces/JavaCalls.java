package org.ftqueue.it.bench.interfaces;

import com.fasterxml.jackson.core.JsonGenerator;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.sql.DataSource;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UserName;
import org.ftqueue.client.ChatClient;
import org.ftqueue.client.ChatLogin;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.InboxListener;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.Transaction;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.jspecify.annotations.Nullable;

/** The Java library. It uses no helper of the tests, so that it also runs on the jars of a baseline. */
final class JavaCalls implements Calls {
    private final FtqClient client;
    private final Executor listener = Executors.newSingleThreadExecutor();
    private @Nullable DataSource database;
    private int mostInAPush = Integer.MAX_VALUE;

    JavaCalls(List<NodeAddress> servers) {
        client = FtqClient.connect(ClientOptions.of(servers));
    }

    @Override
    public long run(Request request) throws Exception {
        QueueRef queue = QueueRef.of(Label.of(request.queue()));
        return switch (request.operation()) {
            case PUSH, PUSH_ONE -> push(request, queue);
            case PUSH_TENANTS -> pushEach(request, queue, job -> PushOptions.NONE.inGroup(Label.of(job.tenant())));
            case PUSH_UNIQUE -> pushEach(request, queue, job -> PushOptions.NONE.uniqueUntilDone(Label.of(job.body())));
            case TAKE -> take(request, queue);
            case WORK -> work(request, Request.PARALLEL, item -> {});
            case LIST, EXPORT -> list(request, queue);
            case STEPS ->
                work(request, 1, item -> {
                    for (int step = 0; step < Request.STEPS; step++) {
                        item.step("step-" + step, () -> "1");
                    }
                });
            case ONCE -> once(request);
            case RELAY -> {
                Outbox.createTables(database(request));
                new OutboxRelay(database(request), client).start();
                yield 0;
            }
            case SEND, READ -> {
                try (ChatClient chat = new ChatClient(client)) {
                    yield request.operation() == Operation.SEND ? send(request, chat) : read(request, chat);
                }
            }
        };
    }

    /** Halves its batches until they fit, since a sequencer group takes smaller requests than a cluster. */
    private long push(Request request, QueueRef queue) {
        List<Job> jobs = Job.of(request);
        long ready = 0;
        for (int from = 0; from < jobs.size(); ) {
            int count = Math.min(jobs.size() - from, Math.min(request.batch(), mostInAPush));
            List<byte[]> batch = jobs.subList(from, from + count).stream()
                    .map(job -> Item.of(job.body()))
                    .toList();
            try {
                ready = client.push(queue, batch).join();
                from += count;
            } catch (CompletionException failed) {
                if (count == 1
                        || !(failed.getCause() instanceof RejectedException refusal
                                && refusal.reason() == Reason.TOO_LARGE)) {
                    throw failed;
                }
                mostInAPush = count / 2;
            }
        }
        return ready;
    }

    private long pushEach(Request request, QueueRef queue, Function<Job, PushOptions> options) {
        for (List<Job> batch : Job.batches(request, request.batch())) {
            Transaction pushes = client.transaction();
            for (Job job : batch) {
                pushes.push(queue, List.of(Item.of(job.body())), options.apply(job));
            }
            pushes.commit().join();
        }
        return request.count();
    }

    private long take(Request request, QueueRef queue) {
        long done = 0;
        while (done < request.count()) {
            Transaction acknowledgements = client.transaction();
            for (LeasedItem item : client.take(List.of(queue), request.batch(), Duration.ofSeconds(30), Duration.ZERO)
                    .join()) {
                acknowledgements.settle(new QueueCommand.Acknowledge(item.lease()));
                done++;
            }
            acknowledgements.commit().join();
        }
        return done;
    }

    private long work(Request request, int parallel, WorkHandler handler) {
        AtomicLong handled = new AtomicLong();
        WorkOptions options =
                WorkOptions.of(request.queue()).withParallel(parallel).withCount(request.count());
        client.work(options, item -> {
                    handler.handle(item);
                    handled.incrementAndGet();
                })
                .run();
        return handled.get();
    }

    private long list(Request request, QueueRef queue) throws IOException {
        long listed = 0;
        try (JsonGenerator export = Calls.export()) {
            Optional<ItemPage.Cursor> next = Optional.empty();
            do {
                ItemPage page = client.items(queue, ItemFilter.ALL, next, 1_000).join();
                if (request.operation() == Operation.EXPORT) {
                    for (QueuedItem item : page.items()) {
                        Calls.write(export, item.id().toString(), Item.text(item.body()));
                    }
                }
                listed += page.items().size();
                next = page.next();
            } while (next.isPresent());
        }
        return listed;
    }

    private long once(Request request) throws SQLException {
        DataSource pool = database(request);
        return work(
                request,
                Request.PARALLEL,
                item -> Once.run(pool, item, "insert", connection -> {
                    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO orders VALUES (?)")) {
                        insert.setString(1, item.text());
                        return Integer.toString(insert.executeUpdate());
                    }
                }));
    }

    private DataSource database(Request request) throws SQLException {
        if (database == null) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(request.jdbcUrl());
            Once.createTable(pool);
            database = pool;
        }
        return database;
    }

    private static long send(Request request, ChatClient chat) {
        ChatLogin login =
                chat.logIn(UserName.parse(Stage.SENDER), Optional.empty()).join();
        UserName recipient = UserName.parse(request.queue());
        Job.of(request).forEach(job -> login.send(recipient, job.body()).join());
        login.logOut().join();
        return request.count();
    }

    private long read(Request request, ChatClient chat) {
        ChatLogin login =
                chat.logIn(UserName.parse(request.queue()), Optional.empty()).join();
        CompletableFuture<Long> all = new CompletableFuture<>();
        InboxListener counter = new InboxListener() {
            private long messages;

            @Override
            public void message(InboxPage.Message message) {
                if (++messages == request.count()) {
                    all.complete(messages);
                }
            }

            @Override
            public void ended(Reason reason) {
                all.completeExceptionally(new IllegalStateException("the login has ended: " + reason));
            }
        };
        login.listen(counter, listener).join();
        // The library acknowledges the last messages a little later, which would be outside of the turn.
        login.acknowledge(all.join()).join();
        login.logOut().join();
        return all.join();
    }
}
