package org.ftqueue.it.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.bench.peer.RabbitSystem;
import org.ftqueue.it.process.Distribution;

/** Pushes a small item to a queue of its own now and then. It is a process, so that the garbage of a flood does not pause it. */
public final class QuietClient implements AutoCloseable {
    private static final String QUEUE = "quiet";
    private static final long PAUSE_MILLIS = 11;
    private static final int WARM_UP_PUSHES = 500;

    private final Process process;
    private final Writer commands;
    private final BufferedReader answers;

    /** The times of the pushes of one measurement, in milliseconds. */
    record Waits(double median, double longest) {}

    private QuietClient(String system, String address) throws IOException {
        process = new ProcessBuilder(
                        Distribution.javaExecutable().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dlogback.configurationFile=logback-bench.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        QuietClient.class.getName(),
                        system,
                        address)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        commands = process.outputWriter(StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
        awaitLine();
    }

    static QuietClient of(List<NodeAddress> nodes) throws IOException {
        return new QuietClient("ftqueue", NodeAddress.join(nodes));
    }

    static QuietClient of(RabbitSystem rabbit) throws IOException {
        return new QuietClient("rabbitmq", Integer.toString(rabbit.firstPort()));
    }

    /** Begins to push after a delay, for so many seconds. Does not block. */
    void start(double delaySeconds, double seconds) throws IOException {
        commands.write(delaySeconds + " " + seconds + "\n");
        commands.flush();
    }

    /** Waits for the end of the pushes. */
    Waits finish() throws IOException {
        String[] figures = awaitLine().split(" ", -1);
        return new Waits(Double.parseDouble(figures[0]), Double.parseDouble(figures[1]));
    }

    private String awaitLine() throws IOException {
        return Objects.requireNonNull(answers.readLine(), "the quiet client has ended");
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** Answers each line of {@link #start} with one for {@link #finish}. The arguments are a system and its address. */
    public static void main(String[] args) throws Exception {
        Supplier<CompletableFuture<?>> push = args[0].equals("rabbitmq")
                ? RabbitSystem.publisher(Integer.parseInt(args[1]), QUEUE)
                : pusher(FtqClient.connect(ClientOptions.of(NodeAddress.parseList(args[1]))));
        Batches.run(WARM_UP_PUSHES, 1, step -> push.get());
        System.out.println("ready");
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] seconds = line.split(" ", -1);
            TimeUnit.NANOSECONDS.sleep((long) (1e9 * Double.parseDouble(seconds[0])));
            List<Double> millis = new ArrayList<>();
            for (long begun = System.nanoTime(); OutageRun.secondsSince(begun) < Double.parseDouble(seconds[1]); ) {
                long sent = System.nanoTime();
                push.get().join();
                millis.add(1e3 * OutageRun.secondsSince(sent));
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            Spread waits = Spread.of(millis);
            System.out.println(waits.median() + " " + waits.max());
        }
        System.exit(0);
    }

    private static Supplier<CompletableFuture<?>> pusher(FtqClient client) {
        QueueRef queue = QueueRef.of(client.create(Label.of(QUEUE)).join());
        return () -> client.push(queue, List.of(Target.OfItems.SMALL));
    }
}
