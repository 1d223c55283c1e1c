package org.ftqueue.it.bench.interfaces;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;

/** Starts the clients of a distribution. JVMs have the C1 compiler, as {@code ftq} has. */
record Clients(Distribution distribution, Path scratch) {
    /** @param address of the listener that the column uses */
    Client start(Column column, String address) throws IOException {
        return switch (column) {
            case JAVA, JSON, GRPC, SQS -> new Client(java(column, address));
            case PYTHON, ASYNC -> new Client(python(column, address));
            case FTQ -> new FtqShell(words -> ftq(address, words), scratch);
        };
    }

    private ProcessBuilder java(Column column, String address) {
        String library = column == Column.JAVA ? distribution.home().resolve("lib/*") + File.pathSeparator : "";
        return new ProcessBuilder(
                Distribution.javaExecutable().toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dio.netty.leakDetection.level=disabled",
                "-Dlogback.configurationFile=logback-bench.xml",
                "-cp",
                library + System.getProperty("java.class.path"),
                Calls.class.getName(),
                column.name(),
                address);
    }

    private ProcessBuilder python(Column column, String address) throws IOException {
        Path script = Python.repository().resolve("integration-tests/src/main/python/interfaces.py");
        ProcessBuilder command = Python.withSources().command(script.toString(), column.name(), address);
        if (Distribution.baseline().isPresent()) {
            try (Stream<Path> wheels = Files.list(distribution.home().resolve("python"))) {
                command.environment()
                        .put("PYTHONPATH", wheels.findFirst().orElseThrow().toString());
            }
        }
        return command;
    }

    private ProcessBuilder ftq(String address, List<String> words) {
        List<String> line =
                new ArrayList<>(List.of(distribution.home().resolve("bin/ftq").toString(), "--connect", address));
        line.addAll(words);
        ProcessBuilder command = new ProcessBuilder(line);
        Map<String, String> variables = command.environment();
        variables.keySet().removeIf(name -> name.startsWith("FTQ_") && !name.equals("FTQ_CLI_OPTS"));
        // Otherwise it may build a CDS archive beside the measurement.
        variables.put("FTQ_CDS", "use");
        variables.put("XDG_STATE_HOME", scratch.toString());
        return command;
    }
}
