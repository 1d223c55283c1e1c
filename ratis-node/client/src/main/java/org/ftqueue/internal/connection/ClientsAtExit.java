package org.ftqueue.internal.connection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Delays the exit of the JVM while clients that were never closed get answers to their commands. It closes none of them, since other
 * shutdown hooks may use them. Thread-safe.
 */
public final class ClientsAtExit {
    private static final Set<Dispatcher> OPEN = ConcurrentHashMap.newKeySet();

    /** The one thread of all these clients; null until it has run. */
    private static volatile @Nullable Thread clientThread;

    private static boolean hooked;

    private ClientsAtExit() {}

    /** Watches a client of {@link ClientThreads} until {@link #remove}, and returns it. */
    public static synchronized Dispatcher add(Dispatcher client) {
        OPEN.add(client);
        if (!hooked) {
            hooked = true;
            client.thread().execute(() -> clientThread = Thread.currentThread());
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(ClientsAtExit::await, "ftq-client-exit"));
            } catch (IllegalStateException shuttingDown) {
                // The client belongs to another hook, which has to close it.
            }
        }
        return client;
    }

    static void remove(Dispatcher client) {
        OPEN.remove(client);
    }

    private static void await() {
        if (!OPEN.isEmpty() && !isExitOfACallback()) {
            LastAnswers.await(
                    ClientThreads.next(),
                    "the JVM exits",
                    ClientsAtExit::commands,
                    () -> OPEN.forEach(client -> client.unread().reportNow()));
        }
    }

    private static List<Operation> commands() {
        List<Operation> all = new ArrayList<>();
        OPEN.forEach(client -> all.addAll(client.session().commands()));
        return all;
    }

    /** That thread then waits for this hook, and reads no answer. */
    private static boolean isExitOfACallback() {
        Thread thread = clientThread;
        return thread != null
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"));
    }
}
