package org.ftqueue.statemachine.queue.paging;

import java.lang.reflect.Proxy;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.state.QueueView;

/** A backlog that counts the queues at which its views look. Only the latest view may be used, and no queue may be destroyed. */
public final class VisitedQueues implements Backlog {
    private final Backlog real;
    private final NavigableMap<Integer, QueueView> watched = new TreeMap<>();
    private final BitSet visited = new BitSet();
    private NavigableMap<Integer, QueueView> latest = Collections.emptyNavigableMap();

    public VisitedQueues(Backlog real) {
        this.real = real;
    }

    /** Returns how many different queues were visited since the last call. */
    public int takeCount() {
        int count = visited.cardinality();
        visited.clear();
        return count;
    }

    @Override
    public View view() {
        BacklogView view = (BacklogView) real.view();
        latest = view.queues();
        if (watched.size() != latest.size()) {
            latest.keySet().forEach(id -> watched.computeIfAbsent(id, this::watch));
        }
        return new BacklogView(
                watched, QueueWindow.all(watched), view.overall(), view.now(), view.store(), view.chunks());
    }

    private QueueView watch(Integer id) {
        return (QueueView) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {QueueView.class}, (proxy, method, arguments) -> {
                    visited.set(id < 0 ? -2 * id + 1 : 2 * id);
                    return method.invoke(latest.get(id), arguments);
                });
    }

    @Override
    public Memory memory() {
        return real.memory();
    }

    @Override
    public long mostSpilledBytes(byte[] command) {
        return real.mostSpilledBytes(command);
    }

    @Override
    public List<Want> takeWants() {
        return real.takeWants();
    }
}
