package org.ftqueue.shell.command.labs.causal.client;

/** Where a client sees what it is told. Called by any thread; may wait for a slow reader. */
public interface ClientView {

    void told(Told told);

    /** Something is not as it should be. */
    void warning(String line);
}
