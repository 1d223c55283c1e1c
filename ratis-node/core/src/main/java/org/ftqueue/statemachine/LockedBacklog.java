package org.ftqueue.statemachine;

import java.util.List;
import org.ftqueue.ordering.Backlog;

/** Makes a backlog safe for any thread, by the lock under which entries are applied. */
record LockedBacklog(Backlog backlog, Object lock) implements Backlog {

    @Override
    public Memory memory() {
        synchronized (lock) {
            return backlog.memory();
        }
    }

    @Override
    public long mostSpilledBytes(byte[] command) {
        return backlog.mostSpilledBytes(command);
    }

    @Override
    public List<Want> takeWants() {
        synchronized (lock) {
            return backlog.takeWants();
        }
    }

    @Override
    public View view() {
        synchronized (lock) {
            return backlog.view();
        }
    }
}
