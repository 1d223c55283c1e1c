package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.PlantedBug;
import org.ftqueue.Slow;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Bugs that lose chunks, each compiled into one class, and the test that must fail for it. These tests have one node on a simulated
 * disk. In a fault run, repairs from the other nodes can hide such a bug.
 */
@Timeout(Waits.TEST_SECONDS)
@Slow
class ChunkMutantsTest {

    enum Mutant {
        SNAPSHOT_BEFORE_ITS_CHUNKS_ARE_DURABLE(
                "SnapshotStore.java",
                "chunks.force();",
                "chunks.awaitWritten();",
                "SnapshotsWithChunksTest",
                "everySnapshotOnDiskHasItsChunksWheneverThePowerGoes"),
        DELETES_CHUNKS_NEWER_THAN_THE_SNAPSHOT(
                "chunk/Sweeper.java",
                "return !newer && !listed;",
                "return !listed;",
                "chunk.ChunkStoreTest",
                "aChunkStaysWhileItIsNewerThanTheSnapshotsOrOneOfThemListsIt"),
        DOES_NOT_CHECK_WHAT_IT_READS(
                "chunk/LocalReads.java",
                "if (!name.matches(bytes)) {",
                "if (bytes == null) {",
                "chunk.ChunkDamageTest",
                "aFlippedBitAnywhereCostsAtMostTheChunkThatItIsIn");

        private final String file;
        private final String right;
        private final String wrong;
        private final String testClass;
        private final String testMethod;

        Mutant(String file, String right, String wrong, String testClass, String testMethod) {
            this.file = file;
            this.right = right;
            this.wrong = wrong;
            this.testClass = testClass;
            this.testMethod = testMethod;
        }
    }

    @ParameterizedTest
    @EnumSource
    void isCaught(Mutant mutant, @TempDir Path directory) throws Exception {
        Path classes = new PlantedBug("ordering/raft/" + mutant.file, mutant.right, mutant.wrong).compile(directory);

        run(mutant, directory.resolve("no classes"), directory.resolve("right"));
        assertThatThrownBy(() -> run(mutant, classes, directory.resolve("wrong")))
                .hasCauseInstanceOf(AssertionError.class);
    }

    /** Runs the mutant's test as JUnit would, with these classes in place of the real ones. */
    private static void run(Mutant mutant, Path classes, Path temporary) throws Exception {
        Class<?> type = new PlantedBug.Replacing(classes)
                .loadClass(ChunkMutantsTest.class.getPackageName() + "." + mutant.testClass);
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        Object test = constructor.newInstance();
        for (Field field : type.getDeclaredFields()) {
            if (field.isAnnotationPresent(TempDir.class)) {
                field.setAccessible(true);
                field.set(test, Files.createDirectories(temporary));
            }
        }
        callAll(test, BeforeEach.class);
        try {
            call(test, type.getDeclaredMethod(mutant.testMethod));
        } finally {
            callAll(test, AfterEach.class);
        }
    }

    private static void callAll(Object test, Class<? extends Annotation> marked) throws ReflectiveOperationException {
        for (Method method : test.getClass().getDeclaredMethods()) {
            if (method.isAnnotationPresent(marked)) {
                call(test, method);
            }
        }
    }

    private static void call(Object test, Method method) throws ReflectiveOperationException {
        method.setAccessible(true);
        method.invoke(test);
    }
}
