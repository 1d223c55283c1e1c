package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.jspecify.annotations.Nullable;

/**
 * Holds every use of Ratis that the compiler cannot check: hidden members, casts, and the thread of an election. Some are first needed
 * in a rare failure, and a wrong thread name would switch guards off without any error. So {@link #require} checks them all before a
 * node starts. Thread-safe.
 */
public final class RatisInternals {
    private static final String SERVER = "org.apache.ratis.server.";

    private static volatile @Nullable RatisInternals found;

    private final Field divisionProperties;
    private final Method setFirstElection;
    private final Method startAsPeer;
    private final Method getRole;
    private final Method setLeaderElectionPause;
    private final Method newElection;
    private final Field electionThread;
    private final Method checkAndEvictCache;
    private final Field logWorker;
    private final Field safeCacheEvictIndex;

    /**
     * Finds the members in the classes of this loader.
     *
     * @throws IOException with cause and remedy in one line, if a member is missing or has another type
     */
    RatisInternals(ClassLoader loader) throws IOException {
        Class<?> division = type(loader, "impl.RaftServerImpl");
        Class<?> role = type(loader, "impl.RoleInfo");
        Class<?> election = type(loader, "impl.LeaderElection");
        Class<?> log = type(loader, "raftlog.segmented.SegmentedRaftLog");
        Class<?> worker = type(loader, "raftlog.segmented.SegmentedRaftLogWorker");
        divisionProperties = field(division, "divisionProperties", DivisionProperties.class);
        setFirstElection = method(division, "setFirstElection", void.class, Object.class);
        startAsPeer = method(division, "startAsPeer", void.class, RaftPeerRole.class);
        getRole = method(division, "getRole", role);
        setLeaderElectionPause = method(role, "setLeaderElectionPause", void.class, boolean.class);
        newElection = method(election, "newInstance", election, division, boolean.class);
        electionThread = field(election, "daemon", Thread.class);
        checkAndEvictCache = method(log, "checkAndEvictCache", void.class);
        logWorker = field(log, "fileLogWorker", worker);
        safeCacheEvictIndex = field(worker, "safeCacheEvictIndex", RaftLogIndex.class);

        // These two justify the casts. A division has no storage before its start, so its declared type has to do.
        method(type(loader, "impl.ServerState"), "getStorage", RaftStorageImpl.class);
        if (!RaftClientAsynchronousProtocol.class.isAssignableFrom(division)) {
            throw refusal("its RaftServerImpl is no RaftClientAsynchronousProtocol");
        }
    }

    /**
     * Checks everything in this class, with a division that has not started. It creates the thread of an election, but never starts it.
     *
     * @throws IOException with cause and remedy in one line, if Ratis differs
     */
    public static void require(RaftServer.Division division) throws IOException {
        RatisInternals ratis = find();
        if (!ratis.getRole.getDeclaringClass().isInstance(division)) {
            throw refusal("its division is no RaftServerImpl");
        }
        Thread thread;
        try {
            // An election that is not forced changes nothing until its thread runs.
            thread = (Thread) ratis.electionThread.get(ratis.newElection.invoke(null, division, false));
        } catch (ReflectiveOperationException e) {
            throw refusal("it cannot create an election before its start (" + e.getCause() + ")");
        }
        requireElectionThread(thread, division.getThreadGroup());
    }

    /** Fails unless {@link ElectionThreads} would find this thread in the division's group. */
    static void requireElectionThread(Thread thread, ThreadGroup division) throws IOException {
        if (!ElectionThreads.runsElection(thread)) {
            throw refusal("it names the thread of an election '" + thread.getName() + "'");
        }
        if (!division.parentOf(thread.getThreadGroup())) {
            throw refusal("it runs an election outside the thread group of the division");
        }
    }

    /** Returns the division's entrance for requests, which needs no look-up of the group. */
    public static RaftClientAsynchronousProtocol requests(RaftServer.Division division) {
        return (RaftClientAsynchronousProtocol) division;
    }

    /** Reads the configuration that the division has applied last from disk; null if the file is missing or unreadable. */
    static @Nullable RaftConfiguration storedMembers(RaftServer.Division division) {
        return ((RaftStorageImpl) division.getRaftStorage()).readRaftConfiguration();
    }

    /** Makes the division use these timeouts from its next election on. Takes the division's monitor. */
    static void setTimeouts(RaftServer.Division division, DivisionProperties timeouts) {
        use("take the timeouts for elections", ratis -> {
            synchronized (division) {
                ratis.divisionProperties.set(division, timeouts);
            }
            // Ratis ignores that field during the first elections after a start, so these are declared over.
            ratis.setFirstElection.invoke(division, "timeouts that follow the disk");
        });
    }

    /** Makes an initializing division a follower that votes and has an election timer. The caller holds the division's monitor. */
    static void startAsFollower(RaftServer.Division division) {
        use("start this node as a follower", ratis -> ratis.startAsPeer.invoke(division, RaftPeerRole.FOLLOWER));
    }

    /**
     * Pauses or resumes elections; Ratis' public call refuses an initializing division. While paused, a division whose election timer
     * expires becomes a candidate that asks for no vote. It still grants votes. The caller holds the division's monitor.
     */
    static void pauseElections(RaftServer.Division division, boolean paused) {
        use(
                "pause or resume the elections of this node",
                ratis -> ratis.setLeaderElectionPause.invoke(ratis.getRole.invoke(division), paused));
    }

    /** Runs one round of eviction, if the log's cache is above its limit. The caller must not hold the log's read lock. */
    static void evictFromCache(RaftLog log) {
        use("evict segments from its log cache", ratis -> ratis.checkAndEvictCache.invoke(log));
    }

    /** Lets Ratis evict the closed segments up to this index, which must be on disk. Never lowers the limit. */
    public static void allowEviction(RaftLog log, long index) {
        use("raise the limit for evictions from its log cache", ratis -> {
            RaftLogIndex limit = (RaftLogIndex) ratis.safeCacheEvictIndex.get(ratis.logWorker.get(log));
            limit.updateToMax(index, change -> {});
        });
    }

    private interface Use {
        void of(RatisInternals ratis) throws ReflectiveOperationException;
    }

    private static void use(String purpose, Use use) {
        try {
            use.of(find());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Ratis did not " + purpose, e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RatisInternals find() throws IOException {
        RatisInternals ratis = found;
        if (ratis == null) {
            ratis = new RatisInternals(RaftServer.class.getClassLoader());
            found = ratis;
        }
        return ratis;
    }

    private static Class<?> type(ClassLoader loader, String name) throws IOException {
        try {
            return Class.forName(SERVER + name, false, loader);
        } catch (ClassNotFoundException e) {
            throw refusal("it has no class " + SERVER + name);
        }
    }

    private static Field field(Class<?> owner, String name, Class<?> type) throws IOException {
        for (Field field : owner.getDeclaredFields()) {
            if (field.getName().equals(name)
                    && type.isAssignableFrom(field.getType())
                    && !Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                return field;
            }
        }
        throw refusal("it has no field " + owner.getSimpleName() + "." + name + " of the expected type");
    }

    private static Method method(Class<?> owner, String name, Class<?> result, Class<?>... parameters)
            throws IOException {
        String missing = "it has no method " + owner.getSimpleName() + "." + name + " with the expected types";
        try {
            Method method = owner.getDeclaredMethod(name, parameters);
            if (!result.isAssignableFrom(method.getReturnType())) {
                throw refusal(missing);
            }
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw refusal(missing);
        }
    }

    private static IOException refusal(String difference) {
        return new IOException("this node cannot run on the Apache Ratis on its class path, because " + difference
                + ": use the unchanged jars of Ratis that came with FTQueue");
    }
}
