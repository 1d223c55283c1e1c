package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.it.process.Python;

/** Times lines of bash in one directory, which is also the state directory of {@code ftq}. For one thread. */
record TimedLines(Path directory) {
    /** What a line took, with the CPU time of all its processes. */
    record Took(double millis, double cpuMillis) {}

    /** Runs each line once in each round, so that a machine whose speed changes slows all alike. Returns the runs by name. */
    Map<String, List<Took>> inTurns(Map<String, String> lines, int rounds) throws IOException, InterruptedException {
        Map<String, List<Took>> runs = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<String, String> line : lines.entrySet()) {
                runs.computeIfAbsent(line.getKey(), none -> new ArrayList<>()).add(run(line.getValue()));
            }
        }
        return runs;
    }

    /** Runs a line, and throws if one of its commands fails. */
    Took run(String line) throws IOException, InterruptedException {
        String timed = "TIMEFORMAT='%3R %3U %3S'; time (set -eo pipefail; " + line + ") </dev/null >/dev/null";
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", timed)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        Map<String, String> variables = bash.environment();
        variables.keySet().removeIf(name -> name.startsWith("FTQ_"));
        variables.put("LC_ALL", "C.UTF-8");
        variables.put("XDG_STATE_HOME", directory.toString());
        variables.put("PYTHONPATH", Python.project().resolve("src").toString());
        Process process = bash.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(line + " has failed: " + output);
        }
        String[] seconds = output.substring(output.lastIndexOf('\n') + 1).split(" ", -1);
        return new Took(
                1e3 * Double.parseDouble(seconds[0]),
                1e3 * (Double.parseDouble(seconds[1]) + Double.parseDouble(seconds[2])));
    }
}
