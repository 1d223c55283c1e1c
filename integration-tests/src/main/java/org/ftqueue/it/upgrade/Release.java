package org.ftqueue.it.upgrade;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.it.process.Distribution;

/** A released version. Tests have the data of each, and build only {@link #PREVIOUS}. */
public enum Release {
    V0_1_0(Level.FIRST, "51de93657890deb06c3fef23f4ed66c9c7a2032f"),
    V0_2_0(Level.SECOND, "362a69b1206754f21e33c694769ee92c866ee503"),
    V0_3_0(Level.THIRD, "dd0d39afe771006bf6f4974988a6e140a5d7baac"),
    V0_4_0(Level.FOURTH, "7661c63c84882335c2c4213be0140c5782d50799"),
    V0_5_0(Level.FIFTH, "c878cce6613be5a7347ebe425c18e31663f05b1f"),
    V0_6_0(Level.SIXTH, "fca86d22d93c4663bf201eb668b2ae7467628d28"),
    V0_7_0(Level.SEVENTH, "a25a07e5b3d799184ebabe770d21e329be8dfa52"),
    V0_8_0(Level.SEVENTH, "808df6a5e8d27781d72f5998d80d3c14f34c3165"),
    V0_9_0(Level.EIGHTH, "d00d53c0e124407025c11a06c6d02f2ae055c676"),
    V0_10_0(Level.NINTH, "3a78c51ff6d2e0e0ccb81ca57acc144707ae7255");

    /** The release before this version. */
    public static final Release PREVIOUS = V0_10_0;

    private final Level level;
    private final String commit;

    Release(Level level, String commit) {
        this.level = level;
        this.commit = commit;
    }

    /**
     * Finds the release with a version such as {@code 0.1.0}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Release of(String version) {
        return Arrays.stream(values())
                .filter(release -> release.toString().equals(version))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no release " + version + "; choose one of "
                        + Arrays.stream(values()).map(Release::toString).collect(Collectors.joining(", "))));
    }

    /**
     * Returns its distribution, which is built from the repository in {@code ftq.repository} the first time. Blocks.
     *
     * @param progress told in lines what is being built
     */
    public Distribution distribution(Consumer<String> progress) {
        return ReleaseBuilds.inUserCache(Path.of(System.getProperty("ftq.repository")), progress)
                .distribution(commit);
    }

    /** Returns the highest level that its nodes know. */
    public Level level() {
        return level;
    }

    /** Tells whether this version has no higher level, so that a cluster can always go back to it. */
    boolean hasNewestLevel() {
        return level.isAtLeast(Level.NEWEST);
    }

    /** Returns its version. */
    @Override
    public String toString() {
        return name().substring(1).replace('_', '.');
    }
}
