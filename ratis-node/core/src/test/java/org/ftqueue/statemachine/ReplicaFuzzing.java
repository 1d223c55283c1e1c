package org.ftqueue.statemachine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.ftqueue.Dice;
import org.ftqueue.PlantedBug;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.queue.RandomCommands;

/** Commands, reads, times, paging and snapshots on {@link FuzzedReplicas}. A step is an action, an argument, and bytes up to a separator. */
public final class ReplicaFuzzing implements FuzzTarget {
    private static final String SEPARATOR = "~#;";
    private static final int SEEDS = 60;
    private static final int SEED_STEPS = 150;
    private static final int MOST_STEPS = 400;
    private static final int LONGEST_SEED_REQUEST_BYTES = 600;

    /** Kept findings depend on this order. */
    enum Action {
        COMMAND,
        READ,
        TIME,
        SPILL,
        LOAD,
        TIDY,
        SNAPSHOT
    }

    @Override
    public void run(byte[] input) throws IOException {
        replay(input);
    }

    private static byte[] replay(byte[] input) throws IOException {
        FuzzedReplicas replicas = new FuzzedReplicas();
        String text = new String(input, ISO_8859_1);
        Random random = new Random(text.hashCode());
        for (String step : steps(text)) {
            if (step.length() >= 2) {
                Action action = Action.values()[step.charAt(0) % Action.values().length];
                byte[] bytes = step.substring(2).getBytes(ISO_8859_1);
                if (text.length() % 2 == 1 && bytes.length > 0 && random.nextBoolean()) {
                    replicas.run(action, step.charAt(1), variant(bytes, random));
                }
                replicas.run(action, step.charAt(1), bytes);
            }
        }
        return replicas.restart();
    }

    /** Splits without a regular expression, since Jazzer traces each position that one tries. */
    private static List<String> steps(String text) {
        List<String> steps = new ArrayList<>();
        int start = 0;
        for (int end = text.indexOf(SEPARATOR);
                end >= 0 && steps.size() < MOST_STEPS - 1;
                end = text.indexOf(SEPARATOR, start)) {
            steps.add(text.substring(start, end));
            start = end + SEPARATOR.length();
        }
        steps.add(text.substring(start));
        return steps;
    }

    /** The fuzzer changes about one request in a slow run. So an input of odd length also runs variants of half of its requests. */
    private static byte[] variant(byte[] request, Random random) {
        byte[] changed = request.clone();
        changed[random.nextInt(changed.length)] = (byte) (random.nextInt(256) >> random.nextInt(8));
        return changed;
    }

    /** Returns the snapshots after some of the seeds. */
    public static List<byte[]> snapshots() throws IOException {
        List<byte[]> snapshots = new ArrayList<>();
        for (int seed = 0; seed < SEEDS / 2; seed++) {
            snapshots.add(replay(generate(seed)));
        }
        return snapshots;
    }

    /** Runs the steps while it writes them, so that later commands have valid leases and ids. */
    private static byte[] generate(int seed) throws IOException {
        Random random = new Dice(seed).fork();
        RandomRequests any = new RandomRequests(random, false);
        RandomCommands dense = new RandomCommands(random, 2);
        FuzzedReplicas replicas = new FuzzedReplicas();
        WireWriter out = new WireWriter();
        for (int i = 0; i < SEED_STEPS; i++) {
            Action action =
                    random.nextInt(4) > 0 ? Action.COMMAND : Action.values()[random.nextInt(Action.values().length)];
            Object command = seed % 3 == 0 ? any.command(Level.NEWEST) : dense.command(Level.NEWEST);
            Envelope request = action == Action.READ
                    ? Envelope.read(Machine.QUEUE, QueueOps.encode(any.queueQuery(Level.NEWEST)))
                    : RandomRequests.envelope(ReplicaRig.SESSION, 1, 0, command);
            boolean isRequest = action == Action.COMMAND || action == Action.READ;
            int argument = isRequest ? request.machine().ordinal() : 26 + random.nextInt(10);
            byte[] bytes = isRequest ? request.command() : new byte[0];
            if (bytes.length <= LONGEST_SEED_REQUEST_BYTES) {
                out.u8(action.ordinal()).u8(argument).raw(bytes).raw(SEPARATOR.getBytes(ISO_8859_1));
                if (replicas.run(action, argument, bytes).orElse(null) instanceof Outcome.Applied applied) {
                    any.answered(command, applied);
                    if (command instanceof QueueCommand ofQueue) {
                        dense.answered(ofQueue, applied.reply());
                    }
                }
            }
        }
        return out.raw(new byte[out.length() % 2]).toByteArray();
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            seeds.add(generate(seed));
        }
        return seeds;
    }

    @Override
    public boolean tracesDetails() {
        return false;
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "statemachine/queue/state/Queue.java",
                "public void rememberKey(Label key, long endNanos) {",
                "endNanos > 1L << 48");
    }
}
