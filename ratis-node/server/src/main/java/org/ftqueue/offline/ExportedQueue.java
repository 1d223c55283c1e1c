package org.ftqueue.offline;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.view.ColdReader;
import org.ftqueue.statemachine.queue.view.QueueContents;

/** Writes the jobs of a queue that a recovery empties to two files: those that no worker has had, and the others. For one thread. */
final class ExportedQueue {
    private static final int LONGEST_NAME = 100;
    private static final String OMITTED_ATTRIBUTES = "FTQueue.OmittedAttributes";
    private static final String REPEATS =
            ". Warning: importing them repeats 'once' and steps, so first delete the lines of jobs that must not repeat:";

    private final Label label;
    private final Part waiting;
    private final Part delivered;
    private long incomplete;

    private static final class Part {
        private final String file;
        private long jobs;

        Part(String file) {
            this.file = file;
        }
    }

    /** Writes the files into the directory; on return their bytes are durable. A file without jobs is left out. */
    ExportedQueue(
            Label label,
            QueueContents contents,
            Chunks chunks,
            Function<QueueContents.Job, byte[]> line,
            Path directory)
            throws IOException {
        String plain = label.toString().replaceAll("[^\\w.-]", "_");
        String name = contents.queueId() + "-" + plain.substring(0, Math.min(plain.length(), LONGEST_NAME));
        this.label = label;
        this.waiting = new Part(name + ".jsonl");
        this.delivered = new Part(name + ".delivered.jsonl");
        try (OutputStream ofWaiting = open(directory, waiting);
                OutputStream ofDelivered = open(directory, delivered)) {
            contents.read(chunks, job -> {
                write(job.delivered() ? ofDelivered : ofWaiting, line.apply(job));
                (job.delivered() ? delivered : waiting).jobs++;
                incomplete += job.item().attributes().values().containsKey(OMITTED_ATTRIBUTES) ? 1 : 0;
            });
        } catch (ColdReader.Unavailable e) {
            throw new IOException(
                    "a chunk of queue '" + label
                            + "' cannot be read, so nothing was changed; add --chunks-from with the chunks of another node",
                    e);
        }
        if (waiting.jobs + delivered.jobs != contents.size()) {
            throw new IOException(
                    "queue '" + label + "' has " + contents.size() + " jobs, but " + (waiting.jobs + delivered.jobs)
                            + " were read, so nothing was changed; use a version without the bug");
        }
        for (Part part : List.of(waiting, delivered)) {
            if (part.jobs == 0) {
                Files.delete(directory.resolve(part.file));
            } else {
                DurableFiles.force(directory.resolve(part.file));
            }
        }
    }

    private static OutputStream open(Path directory, Part part) throws IOException {
        return new BufferedOutputStream(Files.newOutputStream(directory.resolve(part.file)));
    }

    private static void write(OutputStream out, byte[] line) {
        try {
            out.write(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns what an operator must know of the files, which are in this directory now.
     *
     * @param key names this recovery
     * @param proven whether the state has every confirmed request, and so knows every delivery
     */
    List<String> lines(Path directory, String key, boolean proven) {
        List<String> lines = new ArrayList<>();
        if (waiting.jobs > 0) {
            lines.add("Jobs of '" + label
                    + (proven
                            ? "' that were never delivered: " + waiting.jobs + ". To push them again:"
                            : "' that lost requests may have delivered: " + waiting.jobs + REPEATS));
            lines.add(importCommand(directory.resolve(waiting.file), key));
        }
        if (delivered.jobs > 0) {
            lines.add("Jobs of '" + label + "' that may have run, with the rest of their ordered groups: "
                    + delivered.jobs
                    + REPEATS);
            lines.add(importCommand(directory.resolve(delivered.file), key + "-delivered"));
        }
        if (incomplete > 0) {
            lines.add("Warning: jobs of '" + label + "' whose large SQS attributes are only in the old files: "
                    + incomplete + ". Their lines have " + OMITTED_ATTRIBUTES + ".");
        }
        return lines;
    }

    private String importCommand(Path file, String key) {
        return "  ftq queue import --as-new --key " + key + " " + ShellWord.operands(label) + " " + ShellWord.of(file);
    }
}
