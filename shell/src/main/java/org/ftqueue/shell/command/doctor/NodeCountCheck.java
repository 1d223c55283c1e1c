package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.function.IntSupplier;

/** How many nodes may die, and whether one of them is for nothing. */
record NodeCountCheck(String subject, IntSupplier members) implements Check {

    @Override
    public String name() {
        return "nodes";
    }

    @Override
    public List<Finding> examine() {
        int nodes = members.getAsInt();
        int mayDie = (nodes - 1) / 2;
        String found = Words.count(nodes, "node") + ", of which " + mayDie + " may fail";
        if (nodes == 1) {
            return List.of(
                    warning("1 node: when it is down, so is the cluster", "run 3 nodes to survive 1 node failure"));
        }
        return List.of(
                nodes % 2 == 0
                        ? warning(
                                found + ", no more than of " + (nodes - 1),
                                "run " + (nodes - 1) + " or " + (nodes + 1) + " nodes")
                        : ok(found));
    }
}
