package org.ftqueue.it.bench.interfaces;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** One input. Its body is a JSON object in ASCII, so that interfaces with text have to escape it. */
record Job(String tenant, String body) {
    private static final int TENANTS = 100;
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz    ";
    private static final Map<Path, List<Job>> FILES = new ConcurrentHashMap<>();

    /** The sizes of bodies. A batch stays below 1 MiB, and all jobs of a turn stay in the node's heap. */
    enum Size {
        SMALL(50, 150, 1_000, 50_000),
        LARGE(62_500, 65_500, 15, 450);

        final int batch;
        final int mostJobs;
        private final int leastBytes;
        private final int mostBytes;

        Size(int leastBytes, int mostBytes, int batch, int mostJobs) {
            this.leastBytes = leastBytes;
            this.mostBytes = mostBytes;
            this.batch = batch;
            this.mostJobs = mostJobs;
        }

        /** Writes {@link #mostJobs} random jobs, each as a line with its tenant, a tab and its body. */
        void write(Path file, long seed) throws IOException {
            Random random = new Random(seed);
            List<String> lines = new ArrayList<>();
            while (lines.size() < mostJobs) {
                StringBuilder body = new StringBuilder("{\"order\":" + random.nextInt(1_000_000) + ",\"text\":\"");
                for (int bytes = random.nextInt(leastBytes, mostBytes); body.length() < bytes - 2; ) {
                    body.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
                }
                lines.add("tenant-" + random.nextInt(TENANTS) + "\t" + body + "\"}");
            }
            Files.write(file, lines);
        }
    }

    /** Returns the jobs of a request. A process reads each file once. */
    static List<Job> of(Request request) {
        return FILES.computeIfAbsent(request.file(), Job::read).subList(0, request.count());
    }

    /** Returns the jobs of a request in batches of this size. */
    static List<List<Job>> batches(Request request, int size) {
        List<Job> jobs = of(request);
        return IntStream.iterate(0, first -> first < jobs.size(), first -> first + size)
                .mapToObj(first -> jobs.subList(first, Math.min(first + size, jobs.size())))
                .toList();
    }

    private static List<Job> read(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .map(line -> line.split("\t", 2))
                    .map(fields -> new Job(fields[0], fields[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
