package org.ftqueue.shell.command.work.route;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.client.WorkItem;
import org.ftqueue.records.JobBuilder;
import org.ftqueue.records.PushRecord;
import org.ftqueue.records.PushRecords;
import org.ftqueue.records.RecordField;
import org.ftqueue.text.Excerpts;

/** An answer with an explicit outcome. Its names match as those of a record do. A null counts as an absent value. Immutable. */
record RouteAnswer(Outcome outcome, Map<String, RouteJson.Value> members) {
    private static final int LONGEST_REASON = 1_000;
    private static final int MOST_PUSHES = 10_000;
    private static final Set<String> NAMES = Set.of(
            "outcome",
            "result",
            "push",
            "pushes",
            "checkpoints",
            "progress",
            "reason",
            "after",
            "done",
            "total",
            "text");

    /** The JSON that programs write for an option that they have not set. */
    private static final Set<String> UNSET = Set.of("null", "false", "0", "\"\"", "[]", "{}");

    /** Each has the names that may go with it. */
    enum Outcome {
        DONE("result", "push"),
        CONTINUE("checkpoints", "progress", "push"),
        RETRY("reason", "after"),
        REJECT("reason");

        private final String word = name().toLowerCase(Locale.ROOT);
        private final List<String> names;

        Outcome(String... names) {
            this.names = List.of(names);
        }
    }

    /**
     * Returns empty unless the body is a JSON object with a known outcome.
     *
     * @throws RouteJson.ExcessException if it, its checkpoints or its progress exceed a limit
     */
    static Optional<RouteAnswer> parse(byte[] body) {
        Map<String, RouteJson.Value> members = named(RouteJson.members(body));
        for (String name : List.of("checkpoints", "progress")) {
            // Fails here, and not after the answer's pushes have been noted.
            text(members, name).ifPresent(RouteJson::members);
        }
        RouteJson.Value given = members.get("outcome");
        for (Outcome outcome : Outcome.values()) {
            if (given != null && given.text().equals(outcome.word)) {
                return Optional.of(new RouteAnswer(outcome, members));
            }
        }
        return Optional.empty();
    }

    /** Gives the known names their usual spelling. Returns no members if a name then has two values. */
    private static Map<String, RouteJson.Value> named(Map<String, RouteJson.Value> object) {
        Map<String, RouteJson.Value> named = new LinkedHashMap<>();
        for (Map.Entry<String, RouteJson.Value> member : object.entrySet()) {
            String normal = RecordField.normal(member.getKey());
            if (!member.getValue().json().equals("null")
                    && named.put(NAMES.contains(normal) ? normal : member.getKey(), member.getValue()) != null) {
                return Map.of();
            }
        }
        return named;
    }

    boolean isFailure() {
        return outcome == Outcome.RETRY || outcome == Outcome.REJECT;
    }

    /** Gives a warning for each name that has no effect. */
    void checkNames(Consumer<String> warnings) {
        for (String name : members.keySet()) {
            if (!name.equals("outcome")
                    && !outcome.names.contains(name)
                    && option(name).isPresent()) {
                warnings.accept(Excerpts.quote(name) + " is ignored; the outcome '" + outcome.word + "' may have "
                        + String.join(", ", outcome.names));
            }
        }
    }

    String reason() {
        return option("reason")
                .filter(reason -> !reason.isBlank())
                .map(reason -> Excerpts.cut(reason, LONGEST_REASON))
                .orElse("the route answered '" + outcome.word + "'");
    }

    Optional<byte[]> result() {
        return text(members, "result").map(Item::of);
    }

    /** Returns the delay of a retry; empty, with a warning, if it is malformed. */
    Optional<Duration> after(Consumer<String> warnings) {
        try {
            Optional<String> given =
                    option("after").or(() -> text(members, "after").filter("0"::equals));
            Optional<Duration> delay = given.map(JobBuilder::delayMillis).map(Duration::ofMillis);
            if (delay.equals(Optional.of(Duration.ZERO))) {
                warnings.accept(
                        "an 'after' of 0 or less retries at once, which soon uses up all deliveries; leave it out for the backoff");
            }
            return delay;
        } catch (IllegalArgumentException malformed) {
            warnings.accept("'after' is ignored; give a duration such as \"30s\", or seconds, of at most 366 days");
            return Optional.empty();
        }
    }

    /** Passes the progress on, or gives a warning if it is malformed. */
    void reportProgress(WorkItem item, Consumer<String> warnings) {
        try {
            option("progress")
                    .map(RouteJson::members)
                    .map(RouteAnswer::named)
                    .ifPresent(progress -> item.progress(
                            Long.parseLong(text(progress, "done").orElse("")),
                            text(progress, "total").map(Long::parseLong).orElse(-1L),
                            text(progress, "text").orElse("")));
        } catch (NumberFormatException malformed) {
            warnings.accept(
                    "'progress' is ignored; write it with whole numbers, like {\"done\":3,\"total\":10,\"text\":\"pages\"}");
        }
    }

    /** Returns the JSON of the checkpoints that differ from these. */
    Map<String, String> changedCheckpoints(Map<String, String> stored) {
        Map<String, RouteJson.Value> before = RouteJson.members(new Checkpoints(stored).toJson());
        Map<String, String> changed = new LinkedHashMap<>();
        RouteJson.members(text(members, "checkpoints").orElse("")).forEach((name, value) -> {
            if (!value.equals(before.get(name))) {
                changed.put(name, value.json());
            }
        });
        return changed;
    }

    /** Returns the records, each with its queue. Throws {@link IllegalArgumentException} if one is malformed. */
    List<PushRecord> pushes(Consumer<String> warnings) {
        if (text(members, "pushes").isPresent()) {
            throw new IllegalArgumentException("the answer has 'pushes'; name it 'push'");
        }
        Optional<String> given = option("push");
        List<PushRecord> records = new ArrayList<>();
        if (given.isEmpty()) {
            return records;
        }
        try (JsonParser json = RouteJson.FACTORY.createParser(
                Objects.requireNonNull(members.get("push")).json())) {
            if (json.nextToken() != JsonToken.START_ARRAY) {
                return List.of(PushRecords.read(json, true, warnings));
            }
            while (json.nextToken() != JsonToken.END_ARRAY) {
                if (records.size() == MOST_PUSHES) {
                    throw new IllegalArgumentException(
                            "an answer has at most " + MOST_PUSHES + "; answer 'continue' with a part of them");
                }
                records.add(PushRecords.read(json, true, warnings));
            }
            return records;
        } catch (IOException | IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "push " + (records.size() + 1) + " of the answer is malformed: " + wrong.getMessage(), wrong);
        }
    }

    private Optional<String> option(String name) {
        return Optional.ofNullable(members.get(name))
                .filter(value -> !isUnset(name, value))
                .map(RouteJson.Value::text);
    }

    /** Go writes a struct that was not set with all its zero values. */
    private static boolean isUnset(String name, RouteJson.Value value) {
        return UNSET.contains(value.json())
                || (name.equals("progress")
                        && value.json().startsWith("{")
                        && RouteJson.members(value.json()).values().stream()
                                .allMatch(part -> UNSET.contains(part.json())));
    }

    private static Optional<String> text(Map<String, RouteJson.Value> object, String name) {
        return Optional.ofNullable(object.get(name)).map(RouteJson.Value::text);
    }
}
