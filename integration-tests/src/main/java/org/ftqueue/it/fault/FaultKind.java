package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.process.PreloadedLibrary;
import org.ftqueue.it.process.TestCluster;

/** Everything that can be done to a cluster with links, and for how long. */
public enum FaultKind {
    KILL_FOLLOWER("kill -9 of a follower", 500, 3_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.KillNode(cluster, any(cluster.followers(), random));
        }
    },
    KILL_LEADER("kill -9 of the leader", 500, 3_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.KillNode(cluster, cluster.awaitLeader());
        }
    },
    KILL_MINORITY("kill -9 of as many nodes at once as may fail, the leader among them", 1_000, 4_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            NodeId leader = cluster.awaitLeader();
            return new Fault.KillNodes(cluster, minorityWith(leader, cluster));
        }
    },
    KILL_ALL("kill -9 of every node at once", 0, 500) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.KillNodes(cluster, cluster.nodes());
        }
    },
    CUT_POWER("every node dies at once, and what was not forced to a disk is gone", 0, 500) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.CutPower(cluster, cluster.nodes());
        }
    },
    TORN_WRITE("one node or all lose power, and their disks keep only some sectors of the last write", 0, 500) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new TornWrite(cluster, oneOrAll(cluster, random), random.split());
        }
    },
    FAIL_DISK("nothing can be written any more to the disk of a follower, which ends by itself", 500, 2_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.FailDisk(cluster, any(cluster.followers(), random));
        }
    },
    HANG_DISK("each write to the disk of the leader waits", 1_000, 12_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return Victim.LEADER.hit(cluster, random, nodes -> new HangDisk(cluster, nodes));
        }
    },
    SLOW_DISKS("each fsync takes 250 to 400 ms on all nodes, and the leader is paused", 4_000, 8_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SlowDisks(cluster, cluster.awaitLeader(), Duration.ofMillis(random.nextInt(250, 401)));
        }
    },
    FULL_DISK("another program fills the disks of all candidates in an election, for some seconds", 2_000, 8_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return Victim.CANDIDATES.hit(cluster, random, nodes -> new FullDisk(cluster, nodes, false));
        }
    },
    KILL_ON_FULL_DISK("as full-disk, and kill -9 of those nodes before the space is back", 1_000, 4_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return Victim.CANDIDATES.hit(cluster, random, nodes -> new FullDisk(cluster, nodes, true));
        }
    },
    STALL_DISK(
            "the disk of a follower stands still while its connections break and others are cut off;"
                    + " the leader dies after one more answer",
            0,
            1_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            NodeId leader = cluster.awaitLeader();
            List<NodeId> followers = new ArrayList<>(cluster.nodes());
            followers.remove(leader);
            Collections.rotate(followers, random.nextInt(followers.size()));
            int mayFail = (cluster.nodes().size() - 1) / 2;
            return new StallDisk(
                    cluster,
                    recorder,
                    leader,
                    followers.subList(mayFail, followers.size()),
                    between(followers.subList(0, mayFail), cluster),
                    random.nextInt(100, 400));
        }
    },
    STOP_ON_STALLED_DISK(
            "SIGTERM to one node or to all while their disks stall for longer than Ratis waits for its log writer",
            8_000,
            10_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new StopOnStalledDisk(cluster, oneOrAll(cluster, random));
        }
    },
    LOSE_DISK("a follower dies and its disk is lost; a new machine takes its place", 500, 2_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.LoseDisk(cluster, any(cluster.followers(), random));
        }
    },
    FLIP_CHUNKS("bytes flip in the chunks that the leader reads next", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new FlipChunks(cluster, cluster.awaitLeader());
        }
    },
    CUT_CHUNKS("chunk files of the leader or of a follower are cut short while it runs", 1_000, 4_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return LoseChunks.cut(cluster, leaderOrFollower(cluster, random), random.split());
        }
    },
    DELETE_CHUNKS("chunk files of the leader or of a follower are deleted while it runs", 1_000, 4_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return LoseChunks.deleted(cluster, leaderOrFollower(cluster, random), random.split());
        }
    },
    RESTART_IN_TURN("one node after the other stopped in order and started again", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.RestartInTurn(cluster);
        }
    },
    PAUSE_LEADER("SIGSTOP of the leader", 500, 8_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.PauseNode(cluster, cluster.awaitLeader());
        }
    },
    PAUSE_FOLLOWER("SIGSTOP of a follower", 500, 8_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.PauseNode(cluster, any(cluster.followers(), random));
        }
    },
    PAUSE_ALL("SIGSTOP of every node: for workers no time passes", 2_500, 4_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.PauseNodes(cluster, cluster.nodes());
        }
    },
    HOLD_THREAD("one thread of a node is held at a random line, several times, often during an election", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new HoldThread(cluster, recorder, any(cluster.nodes(), random), random.split());
        }
    },
    ISOLATE_LEADER("the leader reaches no other node, but its clients", 1_000, 6_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            NodeId leader = cluster.awaitLeader();
            return cut(cluster, leader + " alone:", between(List.of(leader), cluster));
        }
    },
    ISOLATE_FOLLOWER("a follower reaches no other node, but its clients", 1_000, 6_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            NodeId follower = any(cluster.followers(), random);
            return cut(cluster, follower + " alone:", between(List.of(follower), cluster));
        }
    },
    SPLIT("as many nodes as may fail on one side, the leader among them, the others on the other", 1_000, 6_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            List<NodeId> side = minorityWith(cluster.awaitLeader(), cluster);
            return cut(cluster, side + " apart:", between(side, cluster));
        }
    },
    BRIDGE("two halves that only one node between them reaches", 1_000, 5_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            List<NodeId> nodes = cluster.nodes();
            NodeId bridge = any(nodes, random);
            List<NodeId> others =
                    nodes.stream().filter(node -> !node.equals(bridge)).toList();
            List<NodeId> half = others.subList(0, others.size() / 2);
            Set<Link> links = between(half, cluster);
            links.removeIf(link -> link.from() == bridge.number() || link.to() == bridge.number());
            return cut(cluster, half + " reach only " + bridge + ":", links);
        }
    },
    ONE_WAY("the leader is heard by nobody, but hears everybody", 1_000, 5_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            int leader = cluster.awaitLeader().number();
            Set<Link> links = between(List.of(new NodeId("n" + leader)), cluster);
            links.removeIf(link -> link.to() == leader);
            return cut(cluster, "from n" + leader + ":", links);
        }
    },
    FLAPPING("the leader's links are cut and good in turn, 50 to 500 ms each", 3_000, 6_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            NodeId leader = cluster.awaitLeader();
            return new Fault.FlapLinks(
                    cluster, leader + ":", between(List.of(leader), cluster), new Turns(random.split()));
        }
    },
    SLOW_LINKS("everything between nodes arrives 5 to 100 ms late", 2_000, 6_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            Condition slow = Condition.slow(random.nextInt(5, 100));
            return new Fault.ChangeLinks(cluster, "all nodes:", between(cluster.nodes(), cluster), slow, false);
        }
    },
    NARROW_LINKS("64 KiB a second between the leader and the others", 2_000, 6_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            NodeId leader = cluster.awaitLeader();
            Condition narrow = Condition.narrow(64 << 10);
            return new Fault.ChangeLinks(cluster, leader + ":", between(List.of(leader), cluster), narrow, false);
        }
    },
    RESET_CONNECTIONS("every connection between nodes is reset", 0, 100) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.ResetLinks(cluster, between(cluster.nodes(), cluster));
        }
    },
    NEW_ADDRESS("a follower vanishes without closing its connections, and returns at another address", 500, 3_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new NewAddress(cluster, any(cluster.followers(), random));
        }
    },
    LOST_ANSWERS(
            "requests arrive, answers do not; then the connections are reset, and everybody asks again", 200, 1_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            Set<Link> answers = cluster.nodes().stream()
                    .map(node -> new Link(node.number(), Link.CLIENTS))
                    .collect(Collectors.toSet());
            return new Fault.ChangeLinks(cluster, "answers to clients:", answers, Condition.CUT, true);
        }
    },
    HAND_OVER("another node is asked to lead, several times a second", 2_000, 6_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.HandOver(cluster, new Turns(random.split()));
        }
    },
    LONG_ABSENCE("a follower is away until it needs a snapshot, and dies again while it catches up", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new OutliveLog(cluster, any(cluster.followers(), random));
        }
    },
    STARVED_PROCESSORS("twice as many busy loops as processors", 3_000, 8_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.StarveProcessors(cluster, new CpuLoad());
        }
    },
    IDLE_CONNECTIONS("10,000 connections that say nothing", 1_000, 3_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.CrowdPorts(cluster, "10,000 silent connections", new IdleConnections(10_000, 0));
        }
    },
    DEAF_CLIENTS("30 clients that ask and ask, and never read an answer", 1_000, 3_000) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new Fault.CrowdPorts(cluster, "30 deaf clients", new IdleConnections(30, 100_000));
        }
    },
    CHANGE_BESIDE_FAILURE("a member is to be removed while another is full, lags, or has just died", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new ChangeBesideFailure());
        }
    },
    OLD_IMAGE(
            "a node returns from an older copy of its disk, beside a node that knows that, and one that does not",
            0,
            0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new OldImage(random.nextInt(1, 300), random.nextInt(300)));
        }
    },
    QUIET_CLUSTER("a lease, a delay and a push key expire in a cluster without sessions; then its leader dies", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new QuietTime(random.nextInt(1_500, 2_500)));
        }
    },
    WRONG_CLOCK("the leader's clock is far ahead or behind; dated items and a schedule must stay on time", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new WrongClock());
        }
    },
    SMALL_HEAPS(
            "heaps of 96 to 256 MiB are filled with keys, leases, delays and abandoned answers; a follower replays a long log",
            0,
            0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new SmallHeaps(32 * random.nextInt(3, 9), random.split()));
        }
    },
    WORKER_OUTAGE("every job of a queue that has filled the disks fails; workers and a small queue must go on", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new WorkerOutage(random.split(), 0));
        }
    },
    TENANT_OUTAGE("as worker-outage, in a fair queue", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new WorkerOutage(random.split(), random.nextInt(2, 100)));
        }
    },
    IDLE_WORKERS("lone jobs reach idle workers while leaders die or are paused, and workers are replaced", 0, 0) {
        @Override
        public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
            return new SecondCluster(cluster, new IdleWorkers(random.split()));
        }
    };

    private final String what;
    private final int shortestMillis;
    private final int longestMillis;

    FaultKind(String what, int shortestMillis, int longestMillis) {
        this.what = what;
        this.shortestMillis = shortestMillis;
        this.longestMillis = longestMillis;
    }

    /** This fault for the cluster as it is now. */
    public abstract Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random);

    /** What is done, in a few words. */
    public String what() {
        return what;
    }

    /** Whether it takes disks that only the superuser can make. */
    public boolean needsDisks() {
        return this == CUT_POWER
                || this == TORN_WRITE
                || this == WORKER_OUTAGE
                || this == TENANT_OUTAGE
                || this == CHANGE_BESIDE_FAILURE
                || this == FAIL_DISK
                || this == HANG_DISK
                || this == FULL_DISK
                || this == KILL_ON_FULL_DISK
                || this == STALL_DISK
                || this == STOP_ON_STALLED_DISK;
    }

    /** Returns whether it damages chunks, so that items must go to disk. */
    public boolean needsChunks() {
        return this == FLIP_CHUNKS || this == CUT_CHUNKS || this == DELETE_CHUNKS;
    }

    /** Returns whether the nodes must be started with a debug port. */
    public boolean needsDebugger() {
        return this == HOLD_THREAD || this == TORN_WRITE;
    }

    /** Returns whether it starts a cluster of its own and leaves the cluster of the run alone. */
    public boolean usesSecondCluster() {
        return this == QUIET_CLUSTER
                || this == IDLE_WORKERS
                || this == WRONG_CLOCK
                || this == SMALL_HEAPS
                || this == WORKER_OUTAGE
                || this == TENANT_OUTAGE
                || this == CHANGE_BESIDE_FAILURE
                || this == OLD_IMAGE;
    }

    /** Whether no node runs while it is there. */
    public boolean stopsEveryNode() {
        return this == KILL_ALL || this == CUT_POWER || this == PAUSE_ALL;
    }

    /** Returns whether the nodes must be started with the library that delays their fsyncs. */
    public boolean needsSlowFsyncs() {
        return this == SLOW_DISKS;
    }

    private boolean needsGcc() {
        return needsSlowFsyncs() || this == WRONG_CLOCK;
    }

    /** Returns what a machine lacks on which this kind is not possible. */
    public String requirement() {
        return needsGcc() ? "gcc" : "the superuser";
    }

    /** Whether this machine lets us do it. */
    public boolean isPossible() {
        return needsGcc() ? PreloadedLibrary.isPossible() : !needsDisks() || TestCluster.canCutPower();
    }

    /** How long it stays, between the shortest and the longest. */
    public int millis(SplittableRandom random) {
        return random.nextInt(shortestMillis, longestMillis + 1);
    }

    public int shortestMillis() {
        return shortestMillis;
    }

    /** {@code kill-leader}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<FaultKind> named(String name) {
        return Arrays.stream(values())
                .filter(kind -> kind.toString().equals(name))
                .findFirst();
    }

    static <T> T any(List<T> of, SplittableRandom random) {
        return of.get(random.nextInt(of.size()));
    }

    private static NodeId leaderOrFollower(TestCluster cluster, SplittableRandom random) {
        return random.nextBoolean() ? cluster.awaitLeader() : any(cluster.followers(), random);
    }

    private static List<NodeId> oneOrAll(TestCluster cluster, SplittableRandom random) {
        return random.nextBoolean() ? cluster.nodes() : List.of(any(cluster.nodes(), random));
    }

    private static List<NodeId> minorityWith(NodeId one, TestCluster cluster) {
        int most = (cluster.nodes().size() - 1) / 2;
        return IntStream.concat(
                        IntStream.of(one.number()),
                        cluster.nodes().stream()
                                .filter(node -> !node.equals(one))
                                .mapToInt(NodeId::number))
                .limit(most)
                .mapToObj(number -> new NodeId("n" + number))
                .toList();
    }

    /** All links, in both directions, between these nodes and the others; between all nodes if these are all. */
    static Set<Link> between(List<NodeId> side, TestCluster cluster) {
        boolean everybody = side.size() == cluster.nodes().size();
        Set<Link> links = new HashSet<>();
        for (NodeId from : side) {
            for (NodeId to : cluster.nodes()) {
                if (!from.equals(to) && (everybody || !side.contains(to))) {
                    Link link = new Link(from.number(), to.number());
                    links.add(link);
                    links.add(link.reversed());
                }
            }
        }
        return links;
    }

    private static Fault cut(TestCluster cluster, String shape, Set<Link> links) {
        return new Fault.ChangeLinks(cluster, shape, links, Condition.CUT, false);
    }
}
