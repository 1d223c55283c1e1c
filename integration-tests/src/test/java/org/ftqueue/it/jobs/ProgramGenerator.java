package org.ftqueue.it.jobs;

import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.Dice;

/**
 * Writes random programs of {@link Statement}s that keep the manual's rules, so each write and each push must happen once. A push outside
 * once is in a step, in a loop with checkpoints, or after the last checkpoint. A job forgets its enqueued jobs at each
 * stored step, so no inner step follows an enqueue. A branch on data skips only effects that have committed.
 */
final class ProgramGenerator {
    private final Dice dice;
    private int names;

    /** The end of each new name. Loops do not nest. */
    private String index = "";

    private ProgramGenerator(Dice dice) {
        this.dice = dice;
    }

    static String program(Dice dice) {
        ProgramGenerator generator = new ProgramGenerator(dice);
        return block(
                "job",
                generator.several(1, 2, generator::part)
                        + generator.several(0, 1, generator::push)
                        + generator.enqueues());
    }

    static String programWithoutOnce(Dice dice) {
        ProgramGenerator generator = new ProgramGenerator(dice);
        return block("job", generator.several(1, 2, generator::plainPart) + generator.several(0, 1, generator::push));
    }

    private String plainPart() {
        return oneOf(this::plainStep, () -> loopWithCheckpoints(this::plainStep));
    }

    private String plainStep() {
        return stepWith(several(0, 1, () -> stepWith("")));
    }

    private String part() {
        return oneOf(
                this::unit,
                this::threads,
                this::loopOnData,
                () -> loopWithCheckpoints(() -> unit() + enqueues()),
                this::branches);
    }

    private String unit() {
        return oneOf(this::effect, this::step, this::caught, () -> block("step " + name("s"), push() + step()));
    }

    private String effect() {
        String name = name("e");
        return dice.percent(50) ? once(name, "") : block("if-unwritten " + name, once(name, ""));
    }

    /** Its only lasting write has its name. */
    private String once(String name, String last) {
        String pushes = dice.percent(85) ? several(1, 2, this::push) : "";
        String undone =
                dice.percent(25) ? block("undo", "write " + name("u") + "\n" + push()) + several(0, 1, this::push) : "";
        return block(
                (dice.percent(15) ? "keyed-once " : "once ") + name, "write " + name + "\n" + pushes + undone + last);
    }

    private String step() {
        return stepWith(several(0, 1, this::effect) + enqueues());
    }

    private String stepWith(String rest) {
        return block("step " + name("s"), push() + rest);
    }

    private String caught() {
        boolean retried = dice.percent(60);
        String failure = retried ? "flaky\n" : "fail\n";
        return block(
                retried ? "retry" : "try", dice.percent(50) ? once(name("e"), failure) : stepWith(effect() + failure));
    }

    private String threads() {
        Supplier<String> slow = () -> once(name("e"), "pause\n");
        return block("threads", several(2, 3, dice.percent(50) ? slow : () -> stepWith(slow.get())));
    }

    private String loopOnData() {
        return inLoop(() -> {
            String name = name("e");
            return block("each-unwritten " + name + " " + dice.oneOf(2, 3), once(name, ""));
        });
    }

    private String loopWithCheckpoints(Supplier<String> unit) {
        return block(
                "each-unsaved " + name("c") + " " + dice.oneOf(1, 2),
                inLoop(() -> several(0, 1, this::push) + unit.get()));
    }

    /** Only a repeated run takes the first branch. */
    private String branches() {
        String last = name("e");
        return several(0, 1, () -> block("if-written " + last, effect()))
                + block("if-unwritten " + last, several(0, 1, this::effect) + once(last, ""));
    }

    private String push() {
        return "push " + name("p") + "\n";
    }

    private String enqueues() {
        return several(0, 2, () -> "enqueue " + name("p") + "\n");
    }

    private String inLoop(Supplier<String> lines) {
        index = "-$";
        String text = lines.get();
        index = "";
        return text;
    }

    private String name(String prefix) {
        names++;
        return prefix + names + index;
    }

    @SafeVarargs
    private String oneOf(Supplier<String>... choices) {
        return choices[dice.below(choices.length)].get();
    }

    private String several(int fewest, int most, Supplier<String> lines) {
        return Stream.generate(lines)
                .limit(fewest + dice.below(most - fewest + 1))
                .collect(Collectors.joining());
    }

    private static String block(String head, String body) {
        return head + "\n" + body.indent(2) + "end\n";
    }
}
