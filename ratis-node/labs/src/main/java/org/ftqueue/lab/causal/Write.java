package org.ftqueue.lab.causal;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.RequestId;

/**
 * A value given to a key, as data centres keep it and tell it to each other.
 *
 * @param key          1 to {@link #MAX_KEY_BYTES} bytes of UTF-8 on one line
 * @param value        at most {@link #MAX_VALUE_BYTES} bytes of UTF-8
 * @param number       place in the stream of writes of its data centre, from 1 without gaps
 * @param dependencies the nearest ones, at most {@link #MAX_DEPENDENCIES}: what they depend on in turn is not listed
 * @param request      which request of which client it was, so that the same one makes no other write
 */
public record Write(
        String key, String value, Version version, long number, List<Dependency> dependencies, RequestId request) {
    public static final int MAX_KEY_BYTES = 255;
    public static final int MAX_VALUE_BYTES = 1 << 16;

    /** Twice what a client lets come together before it writes: see {@link ClientContext#isLong()}. */
    public static final int MAX_DEPENDENCIES = 2_048;

    public Write {
        Objects.requireNonNull(request);
        dependencies = List.copyOf(dependencies);
        objection(key, value, dependencies.size()).ifPresent(why -> {
            throw new IllegalArgumentException(why);
        });
        for (Dependency dependency : dependencies) {
            if (dependency.version().compareTo(version) >= 0) {
                throw new IllegalArgumentException("a write is later than all it depends on, but " + key + " " + version
                        + " is to depend on " + dependency);
            }
            if (dependency.origin() == version.dataCentre() && dependency.number() >= number) {
                throw new IllegalArgumentException("write " + number + " of data centre " + version.dataCentre()
                        + " cannot depend on its write " + dependency.number());
            }
        }
        if (number < 1) {
            throw new IllegalArgumentException("writes count from 1; there is no " + number);
        }
    }

    /** Why there can be no such write; empty if there can. */
    public static Optional<String> objection(String key, String value, int dependencies) {
        if (key.isEmpty() || bytes(key) > MAX_KEY_BYTES || key.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("a key is 1 to " + MAX_KEY_BYTES + " bytes on one line, without control characters");
        }
        if (bytes(value) > MAX_VALUE_BYTES) {
            return Optional.of("a value has at most " + MAX_VALUE_BYTES + " bytes, not " + bytes(value));
        }
        if (dependencies > MAX_DEPENDENCIES) {
            return Optional.of("a write depends on at most " + MAX_DEPENDENCIES + " others, not " + dependencies
                    + "; write something between long series of reads");
        }
        return Optional.empty();
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Data centre where it was made. */
    public int origin() {
        return version.dataCentre();
    }

    /** What a later write lists if it depends on this one. */
    public Dependency asDependency() {
        return new Dependency(key, version, number);
    }

    @Override
    public String toString() {
        return key + " " + version;
    }
}
