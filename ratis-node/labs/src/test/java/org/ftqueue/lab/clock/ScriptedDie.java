package org.ftqueue.lab.clock;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import org.ftqueue.internal.env.Randomness;

/** A die that falls as the test says. */
final class ScriptedDie implements Randomness {
    static final int INTERNAL = 10;

    private final Queue<Integer> faces;

    ScriptedDie(Integer... faces) {
        this.faces = new ArrayDeque<>(List.of(faces));
    }

    @Override
    public int below(int bound) {
        return faces.remove() - 1;
    }

    @Override
    public UUID uuid() {
        throw new AssertionError("a machine needs no id");
    }

    @Override
    public byte[] bytes(int count) {
        throw new AssertionError("a machine needs no bytes");
    }
}
