package org.ftqueue.shell.invocation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.OptionNames;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.text.Sizes;
import org.ftqueue.text.Unit;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The value of an option and the word after it, which may be a part of that value that a space has split off: {@code --delay 10 min}.
 *
 * @param next an argument of the command, as the parser sees it
 */
record SplitValue(OptionSpec option, String value, String next) {
    private static final Pattern ENDS_IN_BARE_NUMBER = Pattern.compile("(.*\\.\\.(?=.))?+[0-9.,]+");
    private static final Pattern UNSUPPORTED_UNIT = Pattern.compile("M|(?i:months?|years?)");
    private static final Pattern ASSIGNMENT = Pattern.compile("\\w[\\w.-]*=.*", Pattern.DOTALL);

    /** Returns one for each option with a value that another word follows, up to {@code --}. */
    static List<SplitValue> candidates(CommandLine command, List<String> words) {
        List<SplitValue> found = new ArrayList<>();
        int end = words.contains("--") ? words.indexOf("--") : words.size();
        for (int at = 0; at < end; at++) {
            String[] parts = words.get(at).split("=", 2);
            OptionSpec option = command.getCommandSpec().optionsMap().get(parts[0]);
            int next = parts.length == 2 ? at + 1 : at + 2;
            if (option != null && option.arity().max() > 0 && next < end) {
                found.add(new SplitValue(option, parts.length == 2 ? parts[1] : words.get(at + 1), words.get(next)));
            }
        }
        return found;
    }

    /** Returns whether the next word names the queue. That is no silent mistake, since the queue must exist. */
    boolean precedesLabel(ParseResult parsed) {
        List<String> arguments = parsed.commandSpec().positionalParameters().stream()
                .flatMap(each -> each.originalStringValues().stream())
                .toList();
        return arguments.lastIndexOf(next) == 0 && !parsed.hasMatchedOption("--id");
    }

    /** Returns the refusal if the next word looks like more of the value. */
    Optional<String> error() {
        return unitAfterNumber().or(this::furtherValue);
    }

    private Optional<String> unitAfterNumber() {
        boolean unit = isDuration() ? Durations.isUnit(next) : isSize() && Sizes.isUnit(next);
        if (!unit || !ENDS_IN_BARE_NUMBER.matcher(value).matches()) {
            return Optional.empty();
        }
        String name = OptionNames.usual(option);
        String line = "a space separates %1$s %2$s from '%3$s'; write %1$s %2$s%3$s or %1$s '%2$s %3$s'"
                .formatted(name, value, next);
        return Optional.of(
                option.type() == Duration.class
                        ? line + ", or %s %ss if '%s' is an argument".formatted(name, value, next)
                        : line);
    }

    private Optional<String> furtherValue() {
        String name = OptionNames.usual(option);
        String line = "'" + Fitting.cut(next, 40) + "' would be an argument, not a part of " + name + "; ";
        if (option.paramLabel().equals("NAME=VALUE") && ASSIGNMENT.matcher(next).matches()) {
            return Optional.of(line + "repeat " + name + " for each value, or put arguments after --");
        } else if (isDuration()
                && (Durations.withUnit(next).isPresent()
                        || UNSUPPORTED_UNIT.matcher(next).matches())) {
            return Optional.of(line + "write a duration as one word, such as 1h30m or 60d, or put arguments after --");
        }
        return Optional.empty();
    }

    private boolean isDuration() {
        return option.type() == Duration.class
                || option.paramLabel().equals("FIRST..LONGEST")
                || unit().filter(Unit::isOfTime).isPresent();
    }

    private boolean isSize() {
        return option.paramLabel().equals("SIZE") || unit().equals(Optional.of(Unit.BYTES));
    }

    private Optional<Unit> unit() {
        return option.converters().length > 0 && option.converters()[0] instanceof InUnit converter
                ? Optional.of(converter.unit())
                : Optional.empty();
    }
}
