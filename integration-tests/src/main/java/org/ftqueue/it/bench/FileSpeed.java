package org.ftqueue.it.bench;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** Measures {@code ftq queue import} beside {@code push --file}: whole processes, in turn. Needs GNU time. */
public final class FileSpeed {
    private static final int TENANTS = 1_000;
    private static final String PUSH = "queue push q --file bodies.txt";
    private static final String IMPORT = "queue import q jobs.jsonl --key k";

    /** What one process took. */
    private record Took(double seconds, double cpuSeconds, double peakMebibytes) {}

    private final TestCluster cluster;

    private FileSpeed(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Takes the number of rounds and of records. */
    public static void main(String[] args) throws Exception {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        int records = args.length > 1 ? Integer.parseInt(args[1]) : 1_000_000;
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.ofThree())) {
            cluster.awaitLeader();
            FileSpeed speed = new FileSpeed(cluster);
            speed.write(records / 10);
            speed.load(PUSH, "on", records / 10);
            Took small = speed.load(IMPORT, "on", records / 10);
            System.out.println("peak MiB of an import of a tenth of the records: " + Math.round(small.peakMebibytes()));
            speed.write(records);
            speed.compare("on", rounds, records);
            speed.compare("off", rounds, records);
        }
    }

    private void write(int records) throws IOException {
        write("bodies.txt", records, FileSpeed::body);
        write(
                "jobs.jsonl",
                records,
                i -> "{\"item\":\"" + body(i).replace("\"", "\\\"") + "\",\"group\":\"t" + i % TENANTS + "\"}");
    }

    private static String body(int number) {
        return "{\"order\":" + number + ",\"to\":\"user" + number + "@example.com\"}";
    }

    private void write(String name, int lines, IntFunction<String> line) throws IOException {
        try (Writer out = Files.newBufferedWriter(cluster.directory().resolve(name))) {
            for (int i = 0; i < lines; i++) {
                out.write(line.apply(i) + "\n");
            }
        }
    }

    private void compare(String fair, int rounds, int records) throws IOException, InterruptedException {
        List<Took> pushes = new ArrayList<>();
        List<Took> imports = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            pushes.add(load(PUSH, fair, records));
            imports.add(load(IMPORT, fair, records));
        }
        double base = Spread.of(pushes, Took::seconds).median();
        Table table =
                new Table("command, with --fair " + fair + " | records/s | of push | CPU s of the command | peak MiB");
        BiConsumer<String, List<Took>> row = (command, runs) -> table.row(
                "`%s` | %s | %.2f | %.1f | %.0f",
                command,
                Spread.of(runs, took -> records / took.seconds()),
                base / Spread.of(runs, Took::seconds).median(),
                Spread.of(runs, Took::cpuSeconds).median(),
                Spread.of(runs, Took::peakMebibytes).max());
        row.accept(PUSH, pushes);
        row.accept(IMPORT, imports);

        System.out.println(table);
    }

    private Took load(String command, String fair, int records) throws IOException, InterruptedException {
        run("-e", "queue create q; queue destroy q --force; queue create q; queue set q --fair " + fair);
        Took took = run(command.split(" "));
        run("queue", "size", "q");
        if (!read("out").equals(Integer.toString(records))) {
            throw new IllegalStateException(command + " stored " + read("out") + " of " + records + " records");
        }
        return took;
    }

    private Took run(String... words) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(
                "time",
                "-o",
                "took",
                "-f",
                "%e %U %S %M",
                cluster.distribution()
                        .home()
                        .resolve("bin/ftq")
                        .toAbsolutePath()
                        .toString(),
                "--connect",
                NodeAddress.join(cluster.addresses())));
        line.addAll(List.of(words));
        int code = new ProcessBuilder(line)
                .directory(cluster.directory().toFile())
                .redirectOutput(cluster.directory().resolve("out").toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
        if (code != 0) {
            throw new IllegalStateException(line + " exited with code " + code);
        }
        double[] took = Stream.of(read("took").split(" "))
                .mapToDouble(Double::parseDouble)
                .toArray();
        return new Took(took[0], took[1] + took[2], took[3] / 1024);
    }

    private String read(String name) throws IOException {
        return Files.readString(cluster.directory().resolve(name)).strip();
    }
}
