package org.ftqueue.shell.command.chaos;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.TargetKind;

/** Follows the lines of a plan as a cluster would, and fails at a line that could be refused or could wait for ever. */
final class ScriptModel {
    private static final Map<String, String> REPAIRED_BY = Map.of("resume", "pause", "restart", "kill");

    private final ChaosPlan plan;
    private final Subjects subjects;

    /** The verb of each node's fault. A role stands for its node. */
    private final Map<String, String> nodes = new HashMap<>();

    /** The keys are the lines of the other faults. */
    private final Map<String, String> others = new HashMap<>();

    private String last = "";
    private long millis;
    private long outageMillis;

    private ScriptModel(ChaosPlan plan) {
        this.plan = plan;
        this.subjects = plan.subjects();
    }

    static ScriptModel after(ChaosPlan plan) {
        ScriptModel model = new ScriptModel(plan);
        ChaosPlanTest.lines(plan).forEach(model::run);
        return model;
    }

    /** Returns the faults that last. */
    Set<String> faults() {
        Map<String, String> all = new HashMap<>(others);
        all.putAll(nodes);
        return all.keySet();
    }

    long millis() {
        return millis;
    }

    long outageMillis() {
        return outageMillis;
    }

    private void run(String line) {
        List<String> words = List.of(line.replaceFirst("^sequencer ", "").split(" "));
        switch (words.get(0)) {
            case "sleep" -> {
                long slept = Durations.parse(words.get(1)).toMillis();
                millis += slept;
                outageMillis += serves() ? 0 : slept;
            }
            case "app" -> app(words.get(1), words.get(2), line);
            default -> {
                require(line.startsWith("sequencer ") == isGroup(), line);
                local(words.get(1), words.size() > 2 ? words.get(2) : "", line);
            }
        }
    }

    private boolean isGroup() {
        return subjects.kind() == TargetKind.GROUP;
    }

    private boolean serves() {
        return isGroup()
                ? nodes.isEmpty()
                : 2 * nodes.size() < subjects.members().size();
    }

    private void local(String verb, String node, String line) {
        switch (verb) {
            case "heal" -> {
                nodes.values().removeIf("isolate"::equals);
                others.values().removeIf(Set.of("isolate", "disturb")::contains);
            }
            case "disturb" -> others.put(line, verb);
            case "resume", "restart" -> {
                require(REPAIRED_BY.get(verb).equals(nodes.remove(node.equals("last") ? last : node)), line);
                // A restart waits until the node has caught up with a leader.
                require(verb.equals("resume") || serves(), line);
            }
            default -> {
                boolean several = subjects.members().size() > 1;
                boolean role = node.equals("leader") || (node.equals("follower") && several);
                // A role could be a node that has a fault already.
                require(role ? nodes.isEmpty() : subjects.members().contains(node), line);
                require(!nodes.containsKey("leader") && !nodes.containsKey("follower"), line);
                require(!verb.equals("isolate") || (subjects.isolatesMembers() && several), line);
                require(!isGroup() || verb.equals("pause"), line);
                require(nodes.put(node, verb) == null, line);
                last = node;
            }
        }
    }

    private void app(String verb, String name, String line) {
        if (line.equals("app restart-failed off")) {
            require(others.remove("app restart-failed on") != null, line);
        } else if (REPAIRED_BY.containsKey(verb)) {
            require(others.remove("app " + REPAIRED_BY.get(verb) + " " + name) != null, line);
        } else {
            require(!verb.equals("isolate") || subjects.isolatesPrograms(), line);
            require(!others.containsKey("app kill " + name) && others.put(line, verb) == null, line);
            require(others.containsKey("app restart-failed on"), line);
        }
    }

    private void require(boolean possible, String line) {
        if (!possible) {
            throw new AssertionError("'" + line + "' cannot run after " + millis + " ms of " + plan);
        }
    }
}
