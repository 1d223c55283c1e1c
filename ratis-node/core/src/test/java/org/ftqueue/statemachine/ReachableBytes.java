package org.ftqueue.statemachine;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.openjdk.jol.vm.VM;

/**
 * Sums the sizes of all objects that one reaches, as JOL's {@code GraphStats} does. That class throws two exceptions for each field of a
 * JDK class and lays each object out again, which takes minutes for a large state.
 */
public final class ReachableBytes {
    static {
        // Lets JOL look into records and lambdas.
        System.setProperty("jol.magicFieldOffset", "true");
    }

    private static final Map<Class<?>, long[]> REFERENCE_OFFSETS = new HashMap<>();
    private static final Map<Shape, Long> SIZES = new HashMap<>();

    private record Shape(Class<?> type, int length) {}

    private ReachableBytes() {}

    public static long of(Object root) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>();
        Consumer<Object> visit = object -> {
            // A class is no state, and a collection can clear its caches between two measurements.
            if (object != null && !(object instanceof Class) && seen.add(object)) {
                open.add(object);
            }
        };
        visit.accept(root);
        long bytes = 0;
        while (!open.isEmpty()) {
            Object object = open.remove();
            Class<?> type = object.getClass();
            bytes += SIZES.computeIfAbsent(
                    new Shape(type, type.isArray() ? Array.getLength(object) : 0),
                    shape -> VM.current().sizeOf(object));
            if (object instanceof Object[] elements) {
                Arrays.asList(elements).forEach(visit);
            }
            for (long offset : REFERENCE_OFFSETS.computeIfAbsent(type, ReachableBytes::referenceOffsets)) {
                visit.accept(VM.current().getObject(object, offset));
            }
        }
        return bytes;
    }

    private static long[] referenceOffsets(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive())
                .mapToLong(VM.current()::fieldOffset)
                .toArray();
    }
}
