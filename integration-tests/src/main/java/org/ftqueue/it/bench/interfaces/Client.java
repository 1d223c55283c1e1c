package org.ftqueue.it.bench.interfaces;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.stream.Stream;

/** The long-lived process of a {@link Column}, which gets lines and answers with lines. Methods block. For one thread. */
class Client implements AutoCloseable {
    private final Process process;
    private final Writer input;
    private final BufferedReader output;

    Client(ProcessBuilder command) throws IOException {
        process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        input = process.outputWriter();
        output = process.inputReader();
    }

    /** As {@link Calls#run}. */
    long run(Request request) throws IOException {
        send(request.line());
        return Long.parseLong(receive());
    }

    /** Returns the processes whose CPU time is this client's. */
    Stream<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants());
    }

    final void send(String lines) throws IOException {
        input.append(lines).append('\n').flush();
    }

    final String receive() throws IOException {
        String line = output.readLine();
        if (line == null) {
            throw new IOException("a client has ended; its error is above");
        }
        return line;
    }

    @Override
    public final void close() {
        List<ProcessHandle> all = processes().toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(ended -> ended.onExit().join());
    }
}
