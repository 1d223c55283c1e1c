package org.ftqueue.it.bench;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.bench.peer.ForeignServers;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/**
 * How long a command takes from its start to its end, beside the command lines of redis and etcd: whole processes
 * against servers that run, one of each in turn, so that whatever else the machine does hits all alike.
 */
public final class StartUp {
    private static final int WARM_UP = 2;
    private static final String BASE = "ftq queue size";

    private final Map<String, List<String>> commands = new LinkedHashMap<>();
    private final Map<String, List<Double>> millis = new LinkedHashMap<>();
    private final Map<String, String> variables;

    private StartUp(Map<String, String> variables) {
        this.variables = variables;
    }

    /** @param args repetitions */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 15;
        Distribution distribution = Distribution.ofSystemProperty();
        ClassArchive.of(distribution).orElseThrow();
        try (TestCluster cluster = TestCluster.start(distribution, ClusterSpec.ofThree());
                ForeignServers servers = new ForeignServers("startup")) {
            cluster.awaitLeader();
            String nodes =
                    cluster.addresses().stream().map(NodeAddress::toString).collect(Collectors.joining(","));
            StartUp startUp = new StartUp(Map.of("FTQ_CONNECT", nodes, "ETCDCTL_API", "3"));
            String ftq = distribution.home().resolve("bin").resolve("ftq").toString();
            run(List.of(ftq, "queue", "create", "bench"), startUp.variables);
            startUp.commands.put("ftq version", List.of(ftq, "version"));
            startUp.commands.put(BASE, List.of(ftq, "queue", "size", "bench"));
            startUp.commands.put("FTQ_CDS=off " + BASE, List.of("env", "FTQ_CDS=off", ftq, "queue", "size", "bench"));
            startUp.commands.put("ftq queue push", List.of(ftq, "queue", "push", "bench", "x"));
            startUp.commands.putAll(PeerServers.redis(servers));
            startUp.commands.putAll(PeerServers.etcd(servers));
            startUp.measure(repetitions);
            startUp.print();
        }
    }

    private void measure(int repetitions) throws IOException, InterruptedException {
        for (int repetition = -WARM_UP; repetition < repetitions; repetition++) {
            for (Map.Entry<String, List<String>> command : commands.entrySet()) {
                long start = System.nanoTime();
                run(command.getValue(), variables);
                double took = (System.nanoTime() - start) / 1e6;
                if (repetition >= 0) {
                    millis.computeIfAbsent(command.getKey(), none -> new ArrayList<>())
                            .add(took);
                }
            }
        }
    }

    private static void run(List<String> command, Map<String, String> variables)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(variables);
        int code = builder.start().waitFor();
        if (code != 0) {
            throw new IllegalStateException(command + " ended with code " + code);
        }
    }

    private void print() {
        double base = Spread.of(millis.get(BASE)).median();
        Table table = new Table("command | ms, median (min to max) | '" + BASE + "' is");
        millis.forEach((name, times) -> {
            Spread took = Spread.of(times);
            table.row("`%s` | %s | %.1f of it", name, took, base / took.median());
        });
        System.out.print(table);
    }
}
