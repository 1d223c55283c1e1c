package org.ftqueue.ordering.raft.guard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check refuses a changed Ratis. Each start of a node in another test shows that it accepts the real one. */
class RatisInternalsTest {
    private static final String SERVER = "org.apache.ratis.server.";

    @ParameterizedTest
    @CsvSource({
        "impl, RaftServerImpl, divisionProperties",
        "impl, RaftServerImpl, setFirstElection",
        "impl, RaftServerImpl, startAsPeer",
        "impl, RaftServerImpl, getRole",
        "impl, RoleInfo, setLeaderElectionPause",
        "impl, LeaderElection, newInstance",
        "impl, LeaderElection, daemon",
        "impl, ServerState, getStorage",
        "raftlog.segmented, SegmentedRaftLog, checkAndEvictCache",
        "raftlog.segmented, SegmentedRaftLog, fileLogWorker",
        "raftlog.segmented, SegmentedRaftLogWorker, safeCacheEvictIndex"
    })
    void refusesARenamedMember(String folder, String type, String member) {
        ClassLoader changed = new ChangedRatis(folder + "." + type, member, "renamed");

        assertRefused(() -> new RatisInternals(changed), " " + type + "." + member + " ");
    }

    @Test
    void refusesAFieldOfAnotherType() {
        ClassLoader changed = new ChangedRatis(
                "raftlog.segmented.SegmentedRaftLogWorker",
                "Lorg/apache/ratis/server/raftlog/RaftLogIndex;",
                "Ljava/lang/Object;");

        assertRefused(() -> new RatisInternals(changed), "no field SegmentedRaftLogWorker.safeCacheEvictIndex");
    }

    @Test
    void refusesWhatWouldFailACast() {
        ClassLoader storage = new ChangedRatis(
                "impl.ServerState",
                "()Lorg/apache/ratis/server/storage/RaftStorageImpl;",
                "()Lorg/apache/ratis/server/storage/RaftStorageDirectory;");
        ClassLoader division = new ChangedRatis(
                "impl.RaftServerImpl",
                "org/apache/ratis/protocol/RaftClientAsynchronousProtocol",
                "java/lang/Cloneable");

        assertRefused(() -> new RatisInternals(storage), "no method ServerState.getStorage");
        assertRefused(() -> new RatisInternals(division), "no RaftClientAsynchronousProtocol");
    }

    @Test
    void refusesAnElectionThreadThatTheGuardsWouldMiss() {
        ThreadGroup division = new ThreadGroup("division");
        Thread renamed = new Thread(division, "n1@group-1-Election1");
        Thread elsewhere = new Thread("n1@group-1-LeaderElection1");

        assertRefused(() -> RatisInternals.requireElectionThread(renamed, division), "'n1@group-1-Election1'");
        assertRefused(() -> RatisInternals.requireElectionThread(elsewhere, division), "outside the thread group");
    }

    private static void assertRefused(ThrowingCallable check, String cause) {
        assertThatThrownBy(check)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("this node cannot run on the Apache Ratis on its class path, because ")
                .hasMessageContaining(cause)
                .hasMessageEndingWith(": use the unchanged jars of Ratis that came with FTQueue");
    }

    /** Loads the inner packages of Ratis again, with one text replaced in the constant pool of one class. None of their code runs. */
    private static final class ChangedRatis extends ClassLoader {
        private final String changedClass;
        private final String constant;
        private final String replacement;

        ChangedRatis(String changedClass, String text, String replacement) {
            super(RatisInternalsTest.class.getClassLoader());
            this.changedClass = SERVER + changedClass;
            this.constant = constant(text);
            this.replacement = constant(replacement);
        }

        /** Returns a CONSTANT_Utf8 of the class file format, for ASCII of less than 256 characters. */
        private static String constant(String text) {
            return "\1\0" + (char) text.length() + text;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(SERVER + "impl.") && !name.startsWith(SERVER + "raftlog.segmented.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                String file = new String(in.readAllBytes(), ISO_8859_1);
                if (name.equals(changedClass)) {
                    assertThat(file.contains(constant))
                            .as("%s has the text to replace", name)
                            .isTrue();
                    file = file.replace(constant, replacement);
                }
                return defineClass(name, file.getBytes(ISO_8859_1), 0, file.length());
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
