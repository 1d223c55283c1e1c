package org.ftqueue.shell.command.chaos;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.ftqueue.shell.app.ProgramListener;

/** Remembers which programs have exited by themselves. Thread-safe. */
final class OwnExits implements ProgramListener {
    private final Set<String> finished = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> restarts = new ConcurrentSkipListMap<>();

    @Override
    public void exited(String name, int code, Cause cause) {
        if (cause == Cause.FINISHED) {
            finished.add(name);
        } else if (cause == Cause.FAILED_AND_RESTARTS) {
            restarts.merge(name, 1, Integer::sum);
        }
    }

    /** Returns whether the program has exited with code 0. */
    boolean hasFinished(String name) {
        return finished.contains(name);
    }

    /** Returns a line for each program that has exited with an error. */
    List<String> remarks() {
        return restarts.entrySet().stream()
                .map(program -> "the program '" + program.getKey() + "' has exited by itself with an error "
                        + (program.getValue() == 1 ? "once" : program.getValue() + " times") + ", and was restarted")
                .toList();
    }
}
