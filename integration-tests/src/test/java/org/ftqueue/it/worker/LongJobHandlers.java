package org.ftqueue.it.worker;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.ftqueue.client.WorkItem;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;

/** The handlers of the long jobs in {@code worker-scenarios.txt}, in Java and as programs. */
final class LongJobHandlers {
    /** Sends what the two commands of {@code ftq} send, without the start of a JVM. */
    private static final String SEND = """
            send() { '%s' -S -c '
            import _socket, sys
            worker = _socket.socket(_socket.AF_UNIX)
            worker.connect(sys.argv[1])
            worker.sendall(chr(0).join(sys.argv[2:]).encode())
            worker.shutdown(_socket.SHUT_WR)
            sys.exit(worker.recv(9) != b"ok")' "$FTQ_WORKER_SOCKET" "$@"; }
            """.formatted(Python.withSources().interpreter());

    private LongJobHandlers() {}

    static void handle(String handler, WorkItem item) throws Exception {
        switch (handler) {
            case "saves" -> {
                if (!item.checkpoints().containsKey("a")) {
                    item.checkpoint("a", "1");
                }
                item.checkpoint("b", "2");
            }
            case "cursor", "floods" -> {
                push(item, handler.equals("cursor") ? 3 : 1_500);
                item.checkpoint("a", "1");
            }
            case "scatters" -> {
                for (int i = 0; i < 1_500; i++) {
                    item.push("results" + i % 2, "a");
                }
                item.checkpoint("a", "1");
            }
            case "steps" -> {
                push(item, 3);
                int a = Integer.parseInt(item.step("a", () -> push(item, 1)));
                item.step("b", () -> Integer.toString(a + 1));
            }
            case "nests", "overlaps" ->
                item.step("a", () -> {
                    push(item, 1);
                    FutureTask<String> b = new FutureTask<>(() -> item.step("b", () -> push(item, 2)));
                    if (handler.equals("nests")) {
                        b.run();
                    } else {
                        new Thread(b).start();
                    }
                    b.get();
                    return "1";
                });
            case "retries" -> {
                catchThrowable(() -> item.step("a", () -> {
                    throw new IllegalStateException(push(item, 3));
                }));
                item.step("a", () -> "1");
            }
            case "repeats" -> {
                item.step("a", () -> "1");
                item.step("a", () -> "1");
            }
            case "garbles" -> item.checkpoint("a", "one");
            case "babbles" -> item.step("a", () -> "one");
            case "bloats" -> catchThrowable(() -> item.checkpoint("a", "1".repeat(70_000)));
            case "yields" -> {
                catchThrowable(() -> item.checkpoint("a", "1"));
                catchThrowable(() -> item.checkpoint("b", "2"));
            }
            case "reports" -> {
                List.of(1, 2, 3).forEach(done -> item.progress(done, 3));
                throw new IllegalStateException("on purpose");
            }
            case "watches" -> {
                item.progress(1, 3);
                new CountDownLatch(1).await();
            }
            default -> {}
        }
    }

    private static void catchThrowable(Work work) {
        try {
            work.run();
        } catch (Exception | Error ignored) {
            // As a careless handler does.
        }
    }

    private interface Work {
        void run() throws Exception;
    }

    private static String push(WorkItem item, int count) {
        for (int i = 0; i < count; i++) {
            item.push("results", "a");
        }
        return Integer.toString(count);
    }

    /** Returns the shell script, if this is such a handler. */
    static Optional<String> program(String handler) {
        String ftq =
                "'" + Distribution.ofSystemProperty().home().resolve("bin/ftq") + "' queue checkpoint jobs $FTQ_LEASE ";
        return Optional.ofNullable(
                        switch (handler) {
                            case "saves" ->
                                "[ \"$FTQ_CHECKPOINTS\" = '{\"a\":1}' ] || send checkpoint a 1; send checkpoint b 2";
                            case "cursor" -> "seq 3; send checkpoint a 1";
                            case "floods" -> "seq 1500; send checkpoint a 1";
                            case "garbles" -> "send checkpoint a one";
                            case "bloats" -> ftq + "a " + "1".repeat(70_000) + "; true";
                            case "yields" ->
                                "kill " + ProcessHandle.current().pid() + "; " + ftq + "a 1; send checkpoint b 2; true";
                            case "lasts" -> "send checkpoint a 1; waiting; exec sleep 1000";
                            case "watches" -> "send progress 1 3 ''; exec sleep 1000";
                            default -> null;
                        })
                .map(script -> SEND + script);
    }
}
