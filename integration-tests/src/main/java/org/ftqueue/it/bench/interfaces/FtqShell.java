package org.ftqueue.it.bench.interfaces;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One {@code ftq} that reads its commands from a pipe, so that no turn includes its start. It exits at a command that fails. */
final class FtqShell extends Client {
    private static final String END = "end-of-turn";

    private final Function<List<String>, ProcessBuilder> ftq;
    private final Path scratch;
    private final List<Client> relays = new ArrayList<>();

    /** @param ftq returns the command with further words */
    FtqShell(Function<List<String>, ProcessBuilder> ftq, Path scratch) throws IOException {
        super(ftq.apply(List.of()));
        this.ftq = ftq;
        this.scratch = scratch;
    }

    @Override
    long run(Request request) throws IOException {
        String queue = request.queue();
        switch (request.operation()) {
            case PUSH -> send("queue push " + queue + " --file " + file(request, Job::body));
            case PUSH_ONE -> send(lines(request, "queue push " + queue));
            case PUSH_TENANTS -> send("queue import " + queue + " " + file(request, FtqShell::record));
            case TAKE -> {
                for (int left = request.count(); left > 0; left -= request.batch()) {
                    send("queue ack " + queue + " " + take(queue, Math.min(left, request.batch())));
                }
            }
            case WORK ->
                send("work %s --parallel %d --count %d -- true".formatted(queue, Request.PARALLEL, request.count()));
            case LIST -> send("queue items " + queue);
            case EXPORT -> send("queue export " + queue);
            case STEPS -> {
                for (int job = 0; job < request.count(); job++) {
                    String lease = take(queue, 1);
                    for (int step = 0; step < Request.STEPS; step++) {
                        send("queue checkpoint %s %s step-%d 1".formatted(queue, lease, step));
                    }
                    send("queue ack " + queue + " " + lease);
                }
            }
            case RELAY -> {
                String url = "postgresql://postgres@127.0.0.1:" + request.databasePort() + "/" + request.database();
                ask("outbox create-tables --database " + url);
                relays.add(new Client(ftq.apply(List.of("outbox", "relay", "--database", url))));
            }
            case SEND ->
                send("chat login " + Stage.SENDER + "\n" + lines(request, "chat send " + queue) + "\nchat logout");
            case READ -> send("chat read --as " + queue);
            case ONCE -> throw new IllegalArgumentException("ftq has no once");
        }
        int printed = output().size();
        return List.of(Operation.LIST, Operation.EXPORT, Operation.READ).contains(request.operation())
                ? printed
                : request.count();
    }

    @Override
    Stream<ProcessHandle> processes() {
        return Stream.concat(super.processes(), relays.stream().flatMap(Client::processes));
    }

    /** Returns the leases, with spaces between them. */
    private String take(String queue, int count) throws IOException {
        send("queue take " + queue + " --count " + count);
        StringJoiner leases = new StringJoiner(" ");
        for (int taken = 0; taken < count; taken++) {
            leases.add(receive().split("\t", 2)[0]);
        }
        return leases.toString();
    }

    /** Runs a command, and returns its lines. */
    List<String> ask(String command) throws IOException {
        send(command);
        return output();
    }

    private List<String> output() throws IOException {
        send("echo " + END);
        List<String> lines = new ArrayList<>();
        for (String line = receive(); !line.equals(END); line = receive()) {
            lines.add(line);
        }
        return lines;
    }

    private String file(Request request, Function<Job, String> line) throws IOException {
        return "'"
                + Files.write(
                        scratch.resolve("jobs.jsonl"),
                        Job.of(request).stream().map(line).toList()) + "'";
    }

    private static String lines(Request request, String command) {
        return Job.of(request).stream()
                .map(job -> command + " '" + job.body() + "'")
                .collect(Collectors.joining("\n"));
    }

    private static String record(Job job) {
        return "{\"item\":" + Calls.quote(job.body()) + ",\"group\":" + Calls.quote(job.tenant()) + "}";
    }
}
