package org.ftqueue.shell.command.labs.causal.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;

/** A client over TCP. What cannot be asked at all, such as a key that is too long, is a mistake of the one who typed. */
public final class ConnectedClient implements ClientAtHome, AutoCloseable {
    private final String home;
    private final String name;
    private final CausalClient client;

    private ConnectedClient(String home, String name, CausalClient client) {
        this.home = home;
        this.name = name;
        this.client = client;
    }

    /**
     * @param patience with a silent home
     * @throws Failure if the home cannot be reached, or refuses the client
     */
    public static ConnectedClient connect(int dataCentre, NodeAddress address, String name, Duration patience) {
        String home = "data centre " + dataCentre;
        CausalClient client = await(home, Invocation.checked(() -> CausalClient.connect(address, name, patience)));
        return new ConnectedClient(home, name, client);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int home() {
        return client.home().dataCentre();
    }

    @Override
    public long lamportTime() {
        return client.time();
    }

    @Override
    public List<Dependency> dependencies() {
        return client.dependencies();
    }

    @Override
    public long advance(long ticks) {
        return await(home, Invocation.checked(() -> client.advance(ticks)));
    }

    @Override
    public Optional<Write> get(String key) {
        return await(home, Invocation.checked(() -> client.get(key)));
    }

    @Override
    public List<Write> read() {
        return await(home, Invocation.checked(client::board));
    }

    @Override
    public CompletableFuture<Write> put(String key, String value, Consumer<Answer.Waiting> waiting) {
        return Invocation.checked(() -> client.put(key, value, waiting));
    }

    @Override
    public void close() {
        client.close();
    }

    private static <T> T await(String home, CompletableFuture<T> answer) {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            throw new Failure(ExitCode.INTERRUPTED, "interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IllegalArgumentException unfit) {
                throw Failure.usage(unfit.getMessage());
            }
            throw ClientFailure.of(home, e.getCause());
        }
    }
}
