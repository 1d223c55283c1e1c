package org.ftqueue.shell.environment;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Progress;

/**
 * The {@code ftq work} whose program runs this command. It stores checkpoints and progress for the command, so they use its cluster and
 * its rights, and follow the rules of all workers. Immutable.
 */
public final class OwnWorker {
    private final String socket;

    private OwnWorker(String socket) {
        this.socket = socket;
    }

    /** Returns the worker that these environment variables name, if it has this lease. */
    public static Optional<OwnWorker> holding(Lease lease, Map<String, String> variables) {
        return Optional.ofNullable(variables.get(RunSocket.VARIABLE))
                .filter(socket -> !socket.isEmpty() && lease.toString().equals(variables.get(RunSocket.LEASE_VARIABLE)))
                .map(OwnWorker::new);
    }

    /**
     * Blocks until the value is stored, or throws a {@link Failure}. If the run ends here, the worker terminates this process.
     *
     * @param pushes a label and an item for each push
     */
    public void checkpoint(String name, String json, List<String> pushes) {
        send(Stream.concat(Stream.of(RunSocket.CHECKPOINT, name, json), pushes.stream())
                .toArray(String[]::new));
    }

    /** Returns when the worker has the value, or throws a {@link Failure}. */
    public void progress(Progress progress) {
        send(
                RunSocket.PROGRESS,
                Long.toString(progress.done()),
                Long.toString(progress.total().orElse(-1)),
                progress.text());
    }

    private void send(String... words) {
        String answer;
        try (SocketChannel worker = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            RunSocket.write(worker, String.join("\0", words));
            answer = RunSocket.read(worker);
        } catch (IOException | UnsupportedOperationException e) {
            throw Failure.configuration("'ftq work' does not answer at " + socket + ": " + e.getMessage()
                    + "; in a container or as another user, unset " + RunSocket.VARIABLE + " and give --connect");
        }
        if (!answer.equals(RunSocket.ACCEPTED)) {
            throw new Failure(ExitCode.REJECTED, answer.isEmpty() ? "'ftq work' has ended" : answer);
        }
    }
}
