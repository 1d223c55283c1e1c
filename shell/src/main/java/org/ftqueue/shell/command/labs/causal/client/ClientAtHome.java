package org.ftqueue.shell.command.labs.causal.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.shell.environment.Failure;

/** One client at its home data centre. For one thread. */
public interface ClientAtHome {

    String name();

    /** Id of the data centre. */
    int home();

    long lamportTime();

    /** Of the next write. */
    List<Dependency> dependencies();

    /**
     * Lets time pass on the client's own clock; returns what it shows then.
     *
     * @throws Failure if there is no such time
     */
    long advance(long ticks);

    /**
     * Empty if the home shows no value.
     *
     * @throws Failure if the home refuses or does not answer
     */
    Optional<Write> get(String key);

    /**
     * What the home shows, in the order in which it was shown.
     *
     * @throws Failure if the home refuses or does not answer
     */
    List<Write> read();

    /**
     * Done when the home shows the write; fails with what {@link ClientFailure} knows.
     *
     * @param waiting told if that is not at once
     * @throws Failure if the home cannot be asked that
     */
    CompletableFuture<Write> put(String key, String value, Consumer<Answer.Waiting> waiting);
}
