package org.ftqueue.shell.command.queue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.text.Durations;
import picocli.CommandLine.Option;

/** When pushed items are ready, in which order, and when they expire; and whether they are pushed at all if they were before. */
final class PushTiming {
    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            description = "Delay before the items can be delivered, such as 10s, 5m, 2h or 7d.")
    private Duration delay;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Earliest delivery time, such as 2027-01-04T09:00+01:00; the zone may also be Z or "
                    + "[Europe/Berlin].")
    private String at;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "Time to live: an item that stays ready for this long without a delivery is dead-lettered.")
    private Duration ttl;

    @Option(
            names = "--group",
            paramLabel = "KEY",
            description = "FIFO group: items with this key are leased one at a time, in push order.")
    private String group;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Deduplication key: push nothing if the queue remembers an earlier push with this key.")
    private String key;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Deduplication window: how long --key is remembered, such as 10m, 24h or 7d.")
    private Duration keyTime;

    PushOptions options() {
        if ((key == null) != (keyTime == null)) {
            throw Failure.usage(
                    key == null
                            ? "--for goes with --key: it says how long a key is remembered"
                            : "how long is the key remembered? Say so with --for, such as --for 24h");
        }
        if (delay != null && at != null) {
            throw Failure.usage("--delay and --at are given; use only one of them");
        }
        if (ttl != null && ttl.isZero()) {
            throw Failure.usage("--ttl 0 leaves no time to take an item; leave it out for no limit");
        }
        return Invocation.checked(() -> new PushOptions(
                delay == null ? 0 : delay.toMillis(),
                Optional.ofNullable(key).map(Label::of),
                keyTime == null ? 0 : keyTime.toMillis(),
                Attributes.NONE,
                Optional.ofNullable(at).map(TimeOfDay::parse),
                ttl == null ? 0 : ttl.toMillis(),
                Optional.ofNullable(group).map(PushTiming::groupNamed)));
    }

    private static Label groupNamed(String name) {
        int bytes = name.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > Label.MAX_BYTES) {
            throw Failure.usage(
                    "the key of a group has 1 to " + Label.MAX_BYTES + " bytes of UTF-8, this one has " + bytes);
        }
        return Label.of(name);
    }

    /** The options as they are typed. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        if (delay != null) {
            words.addAll(List.of("--delay", Durations.format(delay)));
        }
        if (at != null) {
            words.addAll(List.of("--at", at));
        }
        if (ttl != null) {
            words.addAll(List.of("--ttl", Durations.format(ttl)));
        }
        if (group != null) {
            words.addAll(List.of("--group", group));
        }
        if (key != null) {
            words.addAll(List.of("--key", key, "--for", Durations.format(keyTime)));
        }
        return words;
    }
}
