package org.ftqueue.it.monitoring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.edge.http.Audience;
import org.ftqueue.grpc.v1.Queue;
import org.ftqueue.grpc.v1.SizeRequest;
import org.ftqueue.grpc.v1.StatusRequest;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.terminal.InProcessFtq;

/** Reads the table of {@code reference/ports.md}, and makes the requests of its rows. */
final class PortsTable {
    /** The invited team's queue, and another team's. Each has a schedule and a batch of the same name. */
    static final String OWN = "shop.jobs";

    static final String OTHER = "payroll.jobs";

    private static final Pattern PATH = Pattern.compile("`(/[^`]*)`");

    private final InProcessFtq admin;
    private final Path backups;
    private final List<List<String>> lines;

    private interface Request {
        Optional<String> about(String queue) throws IOException;
    }

    /** Reads the table. The admin prepares what a request may use up. */
    PortsTable(InProcessFtq admin, Path backups) throws IOException {
        this.admin = admin;
        this.backups = backups;
        String page = PageBlocks.text("reference/ports.md");
        this.lines = page.substring(page.indexOf("| port |"))
                .lines()
                .filter(line -> line.startsWith("| "))
                .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
                .toList();
    }

    List<String> callers() {
        return lines.get(0).subList(2, lines.get(0).size());
    }

    List<String> ports() {
        return lines.stream().skip(1).map(PortsTable::portOf).distinct().toList();
    }

    /** Returns the paths of the port {@code http} that the table names. */
    List<String> paths() {
        return lines.stream().flatMap(row -> pathsOf(row).stream()).toList();
    }

    private static String portOf(List<String> row) {
        return row.get(0).replace("`", "");
    }

    private static List<String> pathsOf(List<String> row) {
        return PATH.matcher(row.get(1))
                .results()
                .map(match -> match.group(1))
                .flatMap(path -> path.equals("/*.js")
                        ? Audience.all().keySet().stream().filter(file -> file.endsWith(".js"))
                        : Stream.of(path))
                .toList();
    }

    /** Returns a line for each cell of a column that says something else than this caller gets. */
    List<String> wrongCells(String column, PortCaller caller) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (List<String> row : lines.subList(1, lines.size())) {
            String said = row.get(lines.get(0).indexOf(column));
            boolean http = portOf(row).equals("http");
            for (String request : http ? pathsOf(row) : List.of(portOf(row) + ": " + row.get(1))) {
                String got;
                try {
                    got = http ? page(request, caller) : port(request, caller);
                } catch (IOException | UncheckedIOException | CompletionException | IllegalStateException e) {
                    got = e.toString();
                }
                if (!got.equals(said)) {
                    wrong.add(column + ", " + request + ": " + got + ", not " + said);
                }
            }
        }
        return wrong;
    }

    private String port(String request, PortCaller caller) throws IOException {
        return switch (request) {
            case "raft: connect as a member" -> caller.staysAtRaftPort(Waits.MILLIS) ? "yes" : "no";
            case "binary: count queues and items in the status" -> counted(caller.ftq("cluster status"));
            case "binary: push" -> each(queue -> caller.ftq("queue push " + queue + " x"));
            case "binary: list jobs" -> each(queue -> caller.ftq("queue items " + queue));
            case "binary: take" -> each(queue -> caller.ftq("queue take " + queue));
            case "binary: change settings" -> each(queue -> caller.ftq("queue set " + queue + " --max-items 900"));
            case "binary: purge" -> each(queue -> caller.ftq("queue purge " + queue + " --yes"));
            case "binary: back up, which copies all jobs" -> once(caller.ftq("backup create " + backups + " --keep 1"));
            case "binary: change rights" -> once(caller.ftq("access grant somebody read nothing"));
            case "grpc: count queues and items in the status" ->
                counted(caller.grpc(node -> node.status(StatusRequest.getDefaultInstance())));
            case "grpc: get the size of a queue" ->
                each(queue -> caller.grpc(node -> node.size(SizeRequest.newBuilder()
                        .setQueue(Queue.newBuilder().setLabel(queue))
                        .build())));
            case "line: chat" -> once(caller.chat());
            case "sqs: send" -> each(queue -> sqs(caller, "SendMessage&MessageBody=x", queue));
            case "sqs: receive" -> each(queue -> sqs(caller, "ReceiveMessage", queue));
            case "sqs: push by the JSON API" ->
                each(queue -> caller.http("sqs", "POST", "/v1/queues/" + queue + "/jobs", "{\"item\":\"x\"}"));
            default -> throw new AssertionError("no request is known for the row " + request);
        };
    }

    private static Optional<String> sqs(PortCaller caller, String action, String queue) throws IOException {
        return caller.http("sqs", "GET", "/000000000000/" + queue + "?Action=" + action, "");
    }

    private String page(String path, PortCaller caller) throws IOException {
        if (Audience.all().get(path) == Audience.HEALTH || Audience.all().get(path) == Audience.FILES) {
            return once(caller.page(path + "?verbose").filter(text -> !text.contains(OWN) && !text.contains(OTHER)));
        }
        return switch (path) {
            case "/metrics", "/console.json", "/queues", "/schedules", "/batches", "/workers" ->
                caller.page(path)
                        .map(text -> scope(text.contains(OWN), text.contains(OTHER), "none"))
                        .orElse("no");
            case "/caller" -> once(caller.page(path));
            case "/history.json" ->
                caller.page(path).isEmpty() ? "no" : scope(hasPast(caller, OWN), hasPast(caller, OTHER), "none");
            default -> each(queue -> item(path, caller, queue));
        };
    }

    boolean hasPast(PortCaller caller, String queue) throws IOException {
        String id = admin.done("queue", "id", queue).strip();
        return !caller.page("/history.json?id=" + id).orElseThrow().contains("\"agoMillis\":[]");
    }

    /** One query has the parameters of all paths. */
    private Optional<String> item(String path, PortCaller caller, String queue) throws IOException {
        String job = "dead:1-0@5/6";
        // What was seen fits no job, batch or queue, so an allowed request changes nothing.
        String seen = path.equals("/repair-item") ? job : path.contains("batch") ? "finished:0" : "0:0";
        String query = "?queue=Q&to=Q.dead&batch=Q&name=Q&group=g&id=1-0&source=dead&cause=0123456789ab&time=1h&seen=";
        String method = Audience.methodOf(path);
        return caller.http("http", method, path + query.replace("Q", queue) + seen, method.equals("POST") ? job : "");
    }

    /** The team has {@link #OWN} and its dead-letter queue, and the other team has three queues. */
    private static String counted(Optional<String> status) {
        return status.map(text -> Pattern.compile("queues\"?: ?([0-9]+)")
                        .matcher(text)
                        .results()
                        .map(match -> Integer.parseInt(match.group(1)))
                        .findFirst()
                        .orElse(0))
                .map(queues -> switch (queues) {
                    case 0 -> "none";
                    case 2 -> "own";
                    case 5 -> "all";
                    default -> queues + " queues";
                })
                .orElse("no");
    }

    private static String once(Optional<String> answer) {
        return answer.isPresent() ? "yes" : "no";
    }

    private static String each(Request request) throws IOException {
        return scope(request.about(OWN).isPresent(), request.about(OTHER).isPresent(), "no");
    }

    private static String scope(boolean own, boolean other, String neither) {
        if (other) {
            return own ? "all" : "only another team's";
        }
        return own ? "own" : neither;
    }
}
