package org.ftqueue.lab.clock.log;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.plan.PlanKey;
import org.ftqueue.lab.clock.plan.PlanWords;
import org.ftqueue.lab.clock.plan.PlanYaml;

/** The file {@code run.yaml}: a plan, which can be given to make the run again, and three keys of the record. */
public final class RunRecordYaml {
    private static final String FORM = "form";
    private static final String BEGAN_AT = "beganAt";
    private static final String LASTED_NANOS = "lastedNanos";

    /** Keys that are not of the plan. */
    public static final List<String> OWN_KEYS = List.of(FORM, BEGAN_AT, LASTED_NANOS);

    /** Counts up when an old program could misunderstand a directory: since 2, logs have the time of day. */
    private static final String THIS_FORM = "2";

    private static final List<String> KNOWN_FORMS = List.of("1", THIS_FORM);

    private RunRecordYaml() {}

    static String write(RunRecord record) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(FORM, THIS_FORM);
        lines.putAll(PlanYaml.write(record.plan()));
        record.beganAt().ifPresent(instant -> lines.put(BEGAN_AT, "'" + instant + "'"));
        record.lastedNanos().ifPresent(nanos -> lines.put(LASTED_NANOS, Long.toString(nanos)));
        StringBuilder text = new StringBuilder();
        lines.forEach(
                (key, value) -> text.append(key).append(": ").append(value).append('\n'));
        return text.toString();
    }

    /** @throws IllegalArgumentException that names the file and what is wrong with it */
    static RunRecord parse(String file, String text) {
        Map<String, String> values = PlanYaml.read(file, text, OWN_KEYS);
        if (!KNOWN_FORMS.contains(String.valueOf(values.get(FORM)))) {
            throw new IllegalArgumentException("%s: this program reads 'form' %s, and the file has %s"
                    .formatted(file, String.join(" and ", KNOWN_FORMS), values.get(FORM)));
        }
        PlanWords words = PlanYaml.words(file, values);
        if (!words.says(PlanKey.SEED) || !words.says(PlanKey.RATES)) {
            throw new IllegalArgumentException(file + ": the record of a finished run must have 'seed' and 'rates'");
        }
        try {
            return new RunRecord(
                    words.plan(Randomness.seeded(0)),
                    Optional.ofNullable(values.get(BEGAN_AT)).map(Instant::parse),
                    values.containsKey(LASTED_NANOS)
                            ? OptionalLong.of(Long.parseLong(values.get(LASTED_NANOS)))
                            : OptionalLong.empty());
        } catch (DateTimeParseException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    file + ": '" + BEGAN_AT + "' is a time and '" + LASTED_NANOS + "' a whole number", e);
        }
    }
}
