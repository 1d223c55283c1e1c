package org.ftqueue.shell.command.queue.load;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.records.Job;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.jobfile.JobFile;
import org.ftqueue.shell.render.Progress;

/** The file of an import, or standard input for {@code -}. It is read once, within the work. */
record InputFile(Path path, FileOptions options, Invocation shell, PartialWork work) {
    private boolean isStandardInput() {
        return path.toString().equals("-");
    }

    /** Returns how it is read. Throws a {@link Failure} if an option is wrong. */
    JobFile format() {
        return options.of(isStandardInput() ? "standard input" : path.toString());
    }

    /** Passes each job on, with a progress bar, and then prints which rows were no jobs. Blocks until the input ends. */
    void read(Consumer<Job> jobs) throws IOException {
        List<String> remarks = new ArrayList<>();
        boolean sized = !isStandardInput() && Files.isRegularFile(path);
        try (InputStream in = work.blocking(() -> shell.dataInput(path));
                Progress progress = sized ? shell.progress("check", Files.size(path)) : Progress.silent()) {
            format().read(watched(in, progress), jobs, remarks::add);
        } finally {
            remarks.forEach(line -> shell.output().remark("ftq: " + line));
        }
    }

    private InputStream watched(InputStream source, Progress progress) {
        return new FilterInputStream(source) {
            private long bytes;

            @Override
            public int read(byte[] into, int offset, int length) {
                int count = work.blocking(() -> source.read(into, offset, length));
                bytes += Math.max(0, count);
                progress.reached(bytes);
                return count;
            }
        };
    }
}
