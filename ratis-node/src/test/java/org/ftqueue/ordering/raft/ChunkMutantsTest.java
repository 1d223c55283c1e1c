package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.ftqueue.Slow;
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
@Timeout(120)
@Slow
class ChunkMutantsTest {
    private static final Path SOURCES = Path.of("src/main/java/org/ftqueue/ordering/raft");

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
        Path classes = compile(mutant, directory);

        run(mutant, directory.resolve("no classes"), directory.resolve("right"));
        assertThatThrownBy(() -> run(mutant, classes, directory.resolve("wrong")))
                .hasCauseInstanceOf(AssertionError.class);
    }

    private static Path compile(Mutant mutant, Path directory) throws IOException {
        Path original = SOURCES.resolve(mutant.file);
        String source = Files.readString(original);
        assertThat(source).containsOnlyOnce(mutant.right);
        Path changed = Files.writeString(
                directory.resolve(original.getFileName()), source.replace(mutant.right, mutant.wrong));
        Path classes = Files.createDirectory(directory.resolve("classes"));
        String[] arguments = {
            "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString(), changed.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return classes;
    }

    /** Runs the mutant's test as JUnit would, with these classes in place of the real ones. */
    private static void run(Mutant mutant, Path classes, Path temporary) throws Exception {
        Class<?> type =
                new Replacing(classes).loadClass(ChunkMutantsTest.class.getPackageName() + "." + mutant.testClass);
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

    /** Loads all classes of the project again, from a directory if they are there. */
    private static final class Replacing extends ClassLoader {
        private final Path classes;

        Replacing(Path classes) {
            super(ChunkMutantsTest.class.getClassLoader());
            this.classes = classes;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.ftqueue.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String file = name.replace('.', '/') + ".class";
            Path replacement = classes.resolve(file);
            try (InputStream in =
                    Files.exists(replacement) ? Files.newInputStream(replacement) : getResourceAsStream(file)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
