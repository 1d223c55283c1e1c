package org.ftqueue.shell.command.queue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.PushTable;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.records.SettingWords;
import org.ftqueue.records.TimeOfDay;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** The options of a command that follow from the rows of a table, and what was typed for them. A wrong value is a {@link Failure}. */
public final class RowOptions implements OptionRow.Values {
    private static final List<OptionRow.Kind> LIMITS =
            List.of(OptionRow.Kind.COUNT, OptionRow.Kind.BYTES, OptionRow.Kind.RATE);

    private final List<OptionRow> rows;
    private final Map<String, OptionSpec> byFlag = new LinkedHashMap<>();

    public RowOptions(List<OptionRow> rows) {
        this.rows = rows;
        for (OptionRow row : rows) {
            row.flags()
                    .forEach(flag -> byFlag.put(flag.name(), option(row, flag).build()));
        }
    }

    private static OptionSpec.Builder option(OptionRow row, OptionRow.Flag flag) {
        OptionSpec.Builder option =
                OptionSpec.builder(flag.names().toArray(String[]::new)).description(flag.help());
        return switch (row.kind()) {
            case SWITCH ->
                wordsOf(row).isEmpty()
                        ? option.type(boolean.class).initialValue(false)
                        : option.paramLabel(String.join("|", wordsOf(row)))
                                .type(String.class)
                                .completionCandidates(wordsOf(row));
            case COUNT -> option.paramLabel("N").type(Long.class).converters(new NumberOrNone.OfQueue());
            case BYTES -> option.paramLabel("SIZE").type(Long.class).converters(new NumberOrNone.BytesOfQueue());
            case MILLIS -> {
                option.paramLabel("DURATION").type(Duration.class);
                yield isSetting(row) ? option.converters(RowOptions::durationOrNone) : option;
            }
            case KEY ->
                option.paramLabel(row.name().equals("batch") ? "BATCH" : "KEY").type(String.class);
            case LABEL -> option.paramLabel("LABEL").type(Label.class);
            case RATE, TIME -> option.paramLabel(row.kind().name()).type(String.class);
            case ATTRIBUTES -> option.paramLabel("NAME=VALUE").type(List.class).auxiliaryTypes(String.class);
        };
    }

    /** Compares names, since the first call of a record's {@code equals} generates dozens of classes. */
    private static boolean isSetting(OptionRow row) {
        return SettingTable.rows().stream().anyMatch(setting -> setting.name().equals(row.name()));
    }

    /** Returns the words for on and for off, if the flag of this switch takes one. */
    private static List<String> wordsOf(OptionRow row) {
        if (row.name().equals(PushTable.UNTIL_DONE.name())) {
            return PushTable.UNTIL_WORDS;
        }
        return row.flags().size() == 1 && isSetting(row) ? List.of("on", "off") : List.of();
    }

    private static boolean isOn(String flag, List<String> words, String word) {
        if (!words.contains(word)) {
            throw Failure.usage(flag + " takes " + String.join(" or ", words) + ", not '" + word + "'");
        }
        return word.equals(words.get(0));
    }

    private static Duration durationOrNone(String text) {
        try {
            return SettingWords.durationOrNone(text);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(wrong.getMessage());
        }
    }

    /** Returns the values of rows of the {@link PushTable}. */
    public PushOptions pushOptions() {
        if (!hasAny()) {
            return PushOptions.NONE;
        }
        PushOptions options = Invocation.checked(() -> PushTable.options(this));
        if (has("--ttl") && options.ttlMillis() == 0) {
            throw Failure.usage("--ttl 0 leaves no time to take an item; leave it out for no limit");
        }
        return options;
    }

    /** Declares the flags; called once, before parsing. */
    public void addTo(CommandSpec command) {
        byFlag.values().forEach(command::addOption);
    }

    /** Returns the refusal of a limit that was typed as 0, which the cluster takes for no limit. */
    public Optional<String> zeroLimit(String pauseCommand) {
        return rows.stream()
                .filter(row -> LIMITS.contains(row.kind()))
                .map(row -> row.flags().get(0).name())
                .filter(flag -> spec(flag).originalStringValues().stream()
                        .anyMatch(value -> value.strip().matches("[+-]?[0.,]+ ?[a-zA-Z]*")))
                .findFirst()
                .map(flag -> flag + " 0 would mean no limit; for that, write " + flag + " none; "
                        + insteadOfZero(flag, pauseCommand));
    }

    private static String insteadOfZero(String flag, String pauseCommand) {
        if (flag.equals("--max-attempts")) {
            return "for no retries, write --max-attempts 1";
        }
        return flag.endsWith("rate") || flag.endsWith("leased")
                ? "to stop deliveries, use '" + (flag.startsWith("--group") ? "ftq group pause" : pauseCommand) + "'"
                : "the lowest limit is 1";
    }

    /** Returns all flags, for a message. */
    String names() {
        return String.join(", ", byFlag.keySet());
    }

    /** Returns whether this flag was typed. */
    boolean has(String flag) {
        Object value = spec(flag).getValue();
        return value != null && !value.equals(false);
    }

    /** Returns whether any flag was typed. */
    boolean hasAny() {
        return byFlag.keySet().stream().anyMatch(this::has);
    }

    private OptionSpec spec(String flag) {
        return Objects.requireNonNull(byFlag.get(flag), flag);
    }

    /** Returns the options for another command line. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        byFlag.forEach((flag, option) -> {
            for (String value : option.originalStringValues()) {
                words.addAll(
                        option.arity().max() == 0 || option.isMultiValue()
                                ? List.of(flag + "=" + value)
                                : List.of(flag, value));
            }
        });
        return words;
    }

    @Override
    public <T> Optional<T> value(OptionRow row, Class<T> type) {
        List<String> typed = row.flags().stream()
                .map(OptionRow.Flag::name)
                .filter(byFlag::containsKey)
                .filter(this::has)
                .toList();
        if (typed.size() > 1) {
            throw Failure.usage(String.join(" and ", typed) + " are given; use one of them");
        }
        return typed.stream().findFirst().map(flag -> type.cast(Invocation.checked(() -> parse(row, flag))));
    }

    private Object parse(OptionRow row, String flag) {
        OptionSpec option = spec(flag);
        return switch (row.kind()) {
            case SWITCH ->
                wordsOf(row).isEmpty()
                        ? flag.equals(row.flags().get(0).name())
                        : isOn(flag, wordsOf(row), option.getValue());
            case COUNT, BYTES -> limit(flag, option.<Long>getValue(), row.most());
            case MILLIS -> millis(flag, option.getValue(), Duration.ofMillis(row.most()));
            case RATE -> Rate.parse(option.getValue());
            case KEY -> key(flag, option.getValue());
            case LABEL -> option.<Label>getValue().toString();
            case TIME -> TimeOfDay.parse(option.getValue());
            case ATTRIBUTES -> PushAttributes.parse(option.getValue());
        };
    }

    /** Returns the value of an option for a limit, if it is 0 to {@code most}. */
    static long limit(String flag, long value, long most) {
        return Invocation.checked(() -> SettingWords.inRange(flag, value, most));
    }

    private static long millis(String flag, Duration value, Duration most) {
        if (value.compareTo(most) > 0) {
            throw Failure.usage(flag + " is at most " + Durations.format(most) + ", not " + Durations.format(value));
        }
        return value.toMillis();
    }

    /** Returns a key or name; a failure calls it {@code flag}. */
    public static Label key(String flag, String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > Label.MAX_BYTES) {
            throw Failure.usage(flag + " takes 1 to " + Label.MAX_BYTES + " bytes of UTF-8, not " + bytes);
        }
        return Label.of(text);
    }
}
