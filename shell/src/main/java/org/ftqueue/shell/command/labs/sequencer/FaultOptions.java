package org.ftqueue.shell.command.labs.sequencer;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.text.Unit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** What befalls the datagrams of a member, on real sockets. */
public final class FaultOptions {
    /** Keeps the chances of two members of one group apart. */
    private static final long BETWEEN_MEMBERS = 0x9E3779B97F4A7C15L;

    @Option(
            names = "--loss",
            paramLabel = "SHARE",
            converter = Share.class,
            description = "Drop this fraction of the datagrams, such as 0.1 or 10%%.")
    private Double loss;

    @Option(
            names = "--duplicate",
            paramLabel = "SHARE",
            converter = Share.class,
            description = "Deliver this fraction of the datagrams twice.")
    private Double duplicate;

    @Option(
            names = "--reorder",
            paramLabel = "SHARE",
            converter = Share.class,
            description = "Delay this fraction of the datagrams, so that they arrive out of order.")
    private Double reorder;

    @Option(
            names = "--delay",
            paramLabel = "MIN..MAX",
            converter = DelayMillis.class,
            description = "Delay each datagram by a random time in this range of milliseconds, such as 5..20.")
    private DelayMillis.Range delay;

    @Option(
            names = "--direction",
            paramLabel = "WAY",
            converter = Way.class,
            completionCandidates = Ways.class,
            description = "Which of the member's datagrams the faults apply to: in, out or both (default: both). With "
                    + "both, a datagram between two members is exposed twice.")
    private DatagramFaults.Direction direction;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description = "Random seed, to repeat the same fault decisions (default: a new seed, which is printed).")
    private Long seed;

    /** A share of datagrams. */
    public static final class Share implements ITypeConverter<Double> {
        private static final Pattern FORM = Pattern.compile("([0-9]{0,3}(?:\\.[0-9]{0,9})?)(%?)");

        @Override
        public Double convert(String text) {
            Matcher form = FORM.matcher(text);
            if (form.matches() && form.group(1).matches("[^0-9]*[0-9].*")) {
                double share =
                        Double.parseDouble(form.group(1)) / (form.group(2).isEmpty() ? 1 : 100);
                if (share <= 1) {
                    return share;
                }
            }
            throw new TypeConversionException("'" + text + "' is not a fraction; write a tenth as 0.1 or 10%");
        }
    }

    /** A range of milliseconds. */
    static final class DelayMillis implements ITypeConverter<DelayMillis.Range> {

        record Range(int min, int max) {}

        @Override
        public Range convert(String text) {
            String[] bounds = text.split("\\.\\.", 2);
            Range range;
            try {
                range = new Range(
                        Math.toIntExact(Unit.MILLISECONDS.parse(bounds[0])),
                        Math.toIntExact(Unit.MILLISECONDS.parse(bounds[bounds.length - 1])));
            } catch (IllegalArgumentException | ArithmeticException wrong) {
                throw new TypeConversionException(
                        "'" + text + "' is not a range of milliseconds; one looks like 5..20");
            }
            try {
                new DatagramFaults(0, 0, 0, range.min, range.max, DatagramFaults.Direction.BOTH, 0);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
            return range;
        }
    }

    /** What can stand behind {@code --direction}. */
    static final class Ways implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("in", "out", "both").iterator();
        }
    }

    /** Seen from the member. */
    static final class Way implements ITypeConverter<DatagramFaults.Direction> {
        @Override
        public DatagramFaults.Direction convert(String text) {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "in" -> DatagramFaults.Direction.IN;
                case "out" -> DatagramFaults.Direction.OUT;
                case "both" -> DatagramFaults.Direction.BOTH;
                default -> throw new TypeConversionException("'" + text + "' is not a direction; use in, out or both");
            };
        }
    }

    /** Whether anything is to befall them. */
    private boolean any() {
        return loss != null || duplicate != null || reorder != null || delay != null;
    }

    /** The seed in force, for the person to note; empty if nothing is left to chance. */
    OptionalLong seed() {
        if (!any()) {
            if (seed != null || direction != null) {
                throw Failure.usage((seed != null ? "--seed" : "--direction")
                        + " has no effect by itself; add --loss, --duplicate, --reorder or --delay");
            }
            return OptionalLong.empty();
        }
        if (seed == null) {
            seed = (long) RandomGenerator.getDefault().nextInt(Integer.MAX_VALUE);
        }
        return OptionalLong.of(seed);
    }

    /** Names the seed to a person, and in a test, whose output must have it after a failure. */
    void remarkSeed(Invocation shell) {
        if (shell.output().forPeople()
                || shell.environment().state().temporary().isPresent()) {
            seed().ifPresent(used -> shell.output().remark("the random faults use --seed " + used));
        }
    }

    /** What befalls the datagrams of this member. */
    DatagramFaults of(int member) {
        OptionalLong chances = seed();
        return new DatagramFaults(
                value(loss),
                value(duplicate),
                value(reorder),
                delay == null ? 0 : delay.min(),
                delay == null ? 0 : delay.max(),
                direction == null ? DatagramFaults.Direction.BOTH : direction,
                chances.orElse(0) + BETWEEN_MEMBERS * member);
    }

    private static double value(Double share) {
        return share == null ? 0 : share;
    }

    /** The same on another command line. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        OptionalLong chances = seed();
        add(words, "--loss", loss);
        add(words, "--duplicate", duplicate);
        add(words, "--reorder", reorder);
        add(words, "--delay", delay == null ? null : delay.min() + ".." + delay.max());
        add(words, "--direction", direction == null ? null : direction.name().toLowerCase(Locale.ROOT));
        add(words, "--seed", chances.isPresent() ? chances.getAsLong() : null);
        return words;
    }

    private static void add(List<String> words, String option, Object value) {
        if (value != null) {
            // One word, because a negative number would look like an option.
            words.add(option + "=" + value);
        }
    }
}
