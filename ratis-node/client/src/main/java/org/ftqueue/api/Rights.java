package org.ftqueue.api;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A set of rights.
 *
 * @param codes the sum of their {@link Right#code}s
 */
public record Rights(int codes) {
    public static final Rights NONE = new Rights(0);

    /** All rights that this version knows. */
    public static final Rights ALL = of(Right.values());

    /** The rights on the whole cluster. All others are granted on queues. */
    public static final Rights OF_CLUSTER = of(Right.ADMIN, Right.BACKUP, Right.MONITOR);

    /** The rights that a cluster below level 9 knows. */
    public static final Rights BELOW_LEVEL_NINE = of(Right.READ, Right.PUSH, Right.TAKE, Right.MANAGE, Right.ADMIN);

    private static final int HIGHEST = 255;

    public Rights {
        if (codes < 0 || codes > HIGHEST) {
            throw new IllegalArgumentException("rights " + codes + " do not exist");
        }
    }

    public static Rights of(Right... rights) {
        return new Rights(Arrays.stream(rights).mapToInt(Right::code).reduce(0, (a, b) -> a | b));
    }

    /** Parses {@code push,take}. */
    public static Rights parse(String text) {
        Rights all = NONE;
        for (String word : text.split(",", -1)) {
            all = all.plus(of(Right.ofWord(word)
                    .orElseThrow(() -> new IllegalArgumentException("'" + word + "' is not a right; there are " + ALL
                            + ", several with commas between them"))));
        }
        return all;
    }

    public boolean has(Right right) {
        return (codes & right.code()) != 0;
    }

    /** Returns whether these rights allow what one right allows: admin includes every right, and manage includes declare. */
    public boolean allow(Right right) {
        return has(right) || has(Right.ADMIN) || (right == Right.DECLARE && has(Right.MANAGE));
    }

    public boolean isEmpty() {
        return codes == 0;
    }

    public Rights plus(Rights others) {
        return new Rights(codes | others.codes);
    }

    public Rights minus(Rights others) {
        return new Rights(codes & ~others.codes);
    }

    public List<Right> list() {
        return Arrays.stream(Right.values()).filter(this::has).toList();
    }

    /** {@code push,take}. */
    @Override
    public String toString() {
        return list().stream().map(Right::word).collect(Collectors.joining(","));
    }
}
