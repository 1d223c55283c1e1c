package org.ftqueue.shell.command.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.TargetKind;

/**
 * The script of one {@code chaos}: a pure function of seed, duration and subjects. The nodes and each program have a {@link Track} with
 * its own random numbers, and the tracks are merged by time. So faults of nodes and programs overlap, and a further program changes
 * no other track.
 *
 * @param duration the sum of all sleeps
 */
public record ChaosPlan(long seed, Duration duration, Subjects subjects) {
    /** {@link java.util.Random} begins alike for neighbouring seeds, and for their multiples of this it does not. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** One line of the script. */
    public sealed interface Step {
        /** Returns the line, whose words need no quotes and are separated by one space. */
        String line();
    }

    /**
     * A command other than {@code sleep}.
     *
     * @param program the program that the line names; empty if it names none
     */
    public record Action(String line, Optional<String> program) implements Step {
        Action(String line) {
            this(line, Optional.empty());
        }
    }

    /** The time between two actions. */
    public record Sleep(Duration time) implements Step {
        @Override
        public String line() {
            return "sleep " + Durations.format(time);
        }
    }

    /** Returns the command that makes this plan again. */
    public String command() {
        return "chaos --for " + Durations.format(duration) + " --seed " + seed;
    }

    /** Returns the script. It repairs each of its faults. */
    public List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        if (!subjects.programs().isEmpty()) {
            steps.add(new Action("app restart-failed on"));
        }
        long nowMillis = 0;
        for (Track.Entry entry : entries()) {
            sleep(entry.atMillis() - nowMillis, steps);
            steps.add(entry.action());
            nowMillis = entry.atMillis();
        }
        sleep(duration.toMillis() - nowMillis, steps);
        lastLine().map(Action::new).ifPresent(steps::add);
        return steps;
    }

    /** Returns the line that ends the script, also if it stops early; empty without programs. */
    Optional<String> lastLine() {
        return subjects.programs().isEmpty() ? Optional.empty() : Optional.of("app restart-failed off");
    }

    private static void sleep(long millis, List<Step> steps) {
        if (millis > 0) {
            steps.add(new Sleep(Duration.ofMillis(millis)));
        }
    }

    private List<Track.Entry> entries() {
        Track members = track("");
        if (subjects.kind() == TargetKind.CLUSTER) {
            NodePlanner.plan(members, subjects.members(), subjects.isolatesMembers());
        } else {
            MemberPlanner.plan(members, subjects.members());
        }
        List<Track.Entry> entries = new ArrayList<>(members.entries());
        for (String name : subjects.programs()) {
            Track program = track(name);
            ProgramPlanner.plan(program, name, subjects.isolatesPrograms());
            entries.addAll(program.entries());
        }
        // The sort is stable, so each track keeps its order.
        entries.sort(Comparator.comparingLong(Track.Entry::atMillis));
        return entries;
    }

    private Track track(String name) {
        return new Track(Randomness.seeded((seed * SPREAD + name.hashCode()) * SPREAD), duration.toMillis());
    }
}
