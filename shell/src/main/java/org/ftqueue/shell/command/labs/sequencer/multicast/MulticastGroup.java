package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.local.FreePorts;
import org.ftqueue.shell.local.JavaCommand;

/** Member processes on this machine: a fresh group for each run, ended with it. */
public final class MulticastGroup implements AutoCloseable {
    /** Alike for every system that is measured. */
    private static final List<String> JVM_OPTIONS = List.of("-Xms512m", "-Xmx1g", "-Djava.net.preferIPv4Stack=true");

    private static final int START_SECONDS = 60;
    private static final int SPARE_SECONDS = 200;

    private final MulticastPlan plan;
    private final List<MemberProcess> members = new ArrayList<>();

    private MulticastGroup(MulticastPlan plan) {
        this.plan = plan;
    }

    /** Measures a group of FTQueue's own sequencer. */
    public static MulticastRun run(MulticastPlan plan) throws IOException, InterruptedException {
        return run(plan, SequencerProgram.class);
    }

    /**
     * Starts processes, measures, and ends them.
     *
     * @param program its main calls {@link MemberProgram#run}
     * @throws IOException if a member ended early, or if the members did not see the same order
     */
    public static MulticastRun run(MulticastPlan plan, Class<?> program) throws IOException, InterruptedException {
        try (MulticastGroup group = new MulticastGroup(plan)) {
            group.start(program);
            return group.measure();
        }
    }

    private void start(Class<?> program) throws IOException {
        List<Integer> ports = FreePorts.findUdp(plan.members(), RandomGenerator.getDefault());
        for (int member = 0; member < plan.members(); member++) {
            List<String> command = new ArrayList<>(JavaCommand.ofThisJvm());
            command.addAll(JVM_OPTIONS);
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
            command.add(new Place(member, ports).word());
            command.addAll(plan.words());
            members.add(new MemberProcess("member " + member, ChildProcesses.builder(command)));
        }
    }

    private MulticastRun measure() throws IOException, InterruptedException {
        for (MemberProcess member : members) {
            member.await(MemberProgram.READY, START_SECONDS);
        }
        members.forEach(member -> member.tell(MemberProgram.GO));
        int patienceSeconds = 2 * plan.warmupSeconds() + plan.lowSeconds() + plan.seconds() + SPARE_SECONDS;
        List<MemberFigures> figures = new ArrayList<>();
        for (MemberProcess member : members) {
            figures.add(MemberFigures.of(member.await(MemberProgram.FIGURES, patienceSeconds)));
        }
        compareOrders(figures);
        return MulticastRun.of(plan, figures);
    }

    /** Everything if everything was delivered, and otherwise as far as the slowest has come. */
    private void compareOrders(List<MemberFigures> figures) throws IOException, InterruptedException {
        long messages =
                figures.stream().mapToLong(MemberFigures::delivered).min().orElseThrow();
        boolean drained = figures.stream().allMatch(MemberFigures::drained);
        if (drained && figures.stream().anyMatch(member -> member.delivered() != messages)) {
            throw new IOException("the members were delivered different numbers of messages: "
                    + figures.stream().map(MemberFigures::delivered).toList());
        }
        long compared = drained ? messages : messages - messages % DeliveryMeter.STEP;
        members.forEach(member -> member.tell(MemberProgram.HASH + compared));
        List<String> hashes = new ArrayList<>();
        for (MemberProcess member : members) {
            hashes.add(member.await(MemberProgram.HASH, START_SECONDS));
        }
        if (IntStream.range(1, hashes.size()).anyMatch(i -> !hashes.get(i).equals(hashes.get(0)))) {
            throw new IOException("the members were delivered their first " + compared
                    + " messages in different orders: " + String.join(", ", hashes));
        }
    }

    @Override
    public void close() {
        members.forEach(MemberProcess::close);
    }
}
