package org.ftqueue.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.Tier;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.check.progress.CpuShortage;
import org.ftqueue.it.process.ClassArchive;

/** {@code integration-tests/faults} as a person runs it. What a run leaves is kept under {@code target/faults}. */
record FaultsLauncher(String run) {

    /** How it ended, and what it said. */
    record Ended(int code, String output) {
        /** Returns whether nothing was broken, but progress was missed while other work filled the machine. */
        boolean lackedCpuTime() {
            return code == 3 && output.contains(CpuShortage.EXCUSE);
        }
    }

    Ended with(int minutes, String... arguments) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(Path.of("target", "faults")).resolve(run);
        Path log = directory.resolveSibling(run + ".log");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("ftq.repository"), "integration-tests", "faults")
                .toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--seed", Long.toString(Tier.seed()), "--out", directory.toString()));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Its nodes start again and again.
        builder.environment().put("JDK_JAVA_OPTIONS", "-D" + ClassArchive.WANTED + "=true");
        Process process = builder.start();
        try {
            if (!process.waitFor(minutes, TimeUnit.MINUTES)) {
                throw new AssertionError("still running after " + minutes + " minutes:\n" + Files.readString(log));
            }
        } finally {
            // Its shutdown hook ends the nodes.
            process.destroy();
            process.waitFor(Waits.SECONDS, TimeUnit.SECONDS);
        }
        return new Ended(process.exitValue(), Files.readString(log));
    }
}
