package org.ftqueue.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.statemachine.Replica;

/**
 * What a node asks the others before it takes part. An empty directory is a new node, or one whose disk was lost or is not
 * mounted, and only they can know. Raft counts on what a node has promised; one that forgot its promises could help to lose
 * what was acknowledged.
 */
final class StartupMembershipCheck {
    private static final long AGAIN_MILLIS = 50;
    /** Nodes that are started together need not say that they wait for each other. */
    private static final long TOLD_AFTER_MILLIS = 1_000;
    /** A stranger who looks for us as we look for it should find out too. */
    private static final long FAREWELL_MILLIS = 5 * AGAIN_MILLIS;

    private final ClusterConfig config;
    private final NodeConfig self;
    private final PeerDiscovery discovery;
    private final Clock clock;
    private final Consumer<String> waiting;
    private final PeerDiscovery.Answers early;
    private volatile PeerDiscovery.Answers latest;
    private volatile Optional<String> waitsFor = Optional.empty();
    private String told = "";

    /**
     * @param early   what the others answer to a question that was sent before; may still fill
     * @param waiting told what this node waits for, each time that this changes
     */
    StartupMembershipCheck(
            ClusterConfig config,
            NodeConfig self,
            PeerDiscovery discovery,
            PeerDiscovery.Answers early,
            Clock clock,
            Consumer<String> waiting) {
        this.config = config;
        this.self = self;
        this.discovery = discovery;
        this.clock = clock;
        this.waiting = waiting;
        this.early = early;
        this.latest = early;
    }

    /**
     * For a node that was here before. It does not wait: what the others have said by now is all that it looks at. It reads the
     * stored members only if an answer would refuse the start.
     *
     * @throws NodeStartException if its cluster was begun anew without it, under the same name: their logs must not meet; or
     *                            if it is at a level that this version cannot do
     */
    void requireSameCluster(NodeIdentity us, Storage storage) {
        KnownMembers members = new KnownMembers(config, () -> us, () -> storage.membership(config.nodes()));
        early.known().forEach((id, who) -> {
            if ((isTooNew(who) || (us.isOfAnotherClusterThan(who) && !isUndecided(us, who)))
                    && members.counts(id, who)) {
                requireLevel(who);
                throw new NodeStartException(us.misplaced(id, who, config.dataOf(self.id())));
            }
        });
    }

    /**
     * For a node that was here before. Waits for the answers of the others, but only while the cluster's level lets an older release
     * take part.
     *
     * @throws NodeStartException if a running member is older than the previous release
     */
    void requireNoOlderMember(NodeIdentity us, Storage storage) {
        if (OlderMembers.PREVIOUS_RELEASE.isAbove(us.level())) {
            KnownMembers members = new KnownMembers(config, () -> us, () -> storage.membership(config.nodes()));
            refuseOlder(discovery.askUntil(soFar -> false), members::believes);
        }
    }

    private void refuseOlder(PeerDiscovery.Answers answers, Predicate<NodeId> isMember) {
        OlderMembers.in(answers, config.name()).forEach((id, newest) -> {
            if (isMember.test(id)) {
                throw new NodeStartException(OlderMembers.refusal(id, newest));
            }
        });
    }

    /**
     * Returns whether both nodes were restored, and the other has had no leader since. Either may have the wrong backup, so {@link
     * MembershipMonitor} leaves that to the majority.
     */
    private static boolean isUndecided(NodeIdentity us, NodeInfo who) {
        return us.isHeir()
                && who.membership().members().size() > 2
                && Replica.beginsEra(who.membership().index());
    }

    /**
     * Returns when this node may begin a cluster together with all configured nodes, or come late into one that they have begun.
     *
     * @throws NodeStartException if it must not
     */
    void awaitFounders() {
        await(this::mayBegin, this::foundingCondition);
    }

    /** Returns the line that says for whom this node waits with its empty directory; empty if it does not. Any thread. */
    Optional<String> waitsFor() {
        return waitsFor;
    }

    /**
     * A silent node may have the only disk that is left of an earlier cluster, so a founding needs every node. Once it has happened,
     * a majority of the other nodes would remember this one.
     */
    private boolean mayBegin(PeerDiscovery.Answers answers) {
        refuseOlder(answers, id -> true);
        answers.known().forEach(this::requireStrangerThere);
        answers.silent().values().forEach(this::refuseRevoked);
        int founded = founded(answers).size();
        if (founded == 0 && config.isSecured()) {
            answers.known().forEach(StartupMembershipCheck::requireAccessControl);
        }
        return founded == 0
                ? answers.known().size() + 1 == config.nodes().size()
                        && newcomers(answers).isEmpty()
                : founded >= majority();
    }

    /** Only a cluster that exists can have revoked this node's certificate. */
    private void refuseRevoked(String silence) {
        Optional<String> revocation = Admission.revocationIn(silence);
        if (revocation.isPresent()) {
            throw new NodeStartException.ClusterExists(
                    "cluster " + config.name() + " exists already, and " + revocation.get());
        }
    }

    /** A cluster begins at the level that all founders have, and a lower one would make each client an admin. */
    private static void requireAccessControl(NodeId other, NodeInfo who) {
        if (Level.NINTH.isAbove(who.levels().node())) {
            throw new NodeStartException(other + " runs an older version, with which a new cluster would have no access"
                    + " control; install this version on every node, and start them again");
        }
    }

    private int majority() {
        return config.nodes().size() / 2 + 1;
    }

    private String foundingCondition(PeerDiscovery.Answers answers) {
        List<NodeInfo> founded = founded(answers);
        if (!founded.isEmpty()) {
            return "cluster " + config.name() + " has started, and " + self.id() + " can join when " + majority()
                    + " other nodes confirm that it never took part; "
                    + recovery(founded.get(0).node());
        }
        String condition = "cluster " + config.name() + " starts when all "
                + config.nodes().size() + " of its nodes are running with empty data directories";
        return newcomers(answers).stream()
                .map(id -> "; " + id + " has a directory from --join, and waits to be added to an earlier cluster")
                .collect(Collectors.joining("", condition, ""));
    }

    private static String recovery(NodeId survivor) {
        return survivor + " has the cluster's data: if no majority of the disks is left, stop the nodes and run 'ftq"
                + " recover' on the remaining directories";
    }

    private static List<NodeId> newcomers(PeerDiscovery.Answers answers) {
        return answers.known().values().stream()
                .filter(StartupMembershipCheck::waits)
                .map(NodeInfo::node)
                .toList();
    }

    private void requireStrangerThere(NodeId other, NodeInfo who) {
        requireOurs(other, who);
        requireSameRaftAddress(config.node(other).orElseThrow(), who);
        if (waits(who)) {
            return;
        }
        Optional<Member> known = who.membership().member(self.id());
        boolean founded = who.clusterId().isPresent();
        if (known.isPresent() && !who.membership().awaited().contains(self.id())) {
            throw new NodeStartException.ClusterExists(self.id() + " belongs to cluster " + config.name()
                    + " already, and "
                    + config.dataOf(self.id()) + " is empty: its disk was lost or is not mounted; if it is lost, start "
                    + self.id() + " with --join, then 'ftq cluster replace " + self.id() + " "
                    + ShellWord.of(self.binaryAddress())
                    + "'; " + recovery(other));
        }
        if (known.isEmpty() && founded) {
            throw new NodeStartException.ClusterExists("cluster " + config.name() + " exists already, without "
                    + self.id() + "; start it with --join, then 'ftq cluster add " + ShellWord.of(self.binaryAddress())
                    + "'");
        }
        requireSameFounders(other, who);
    }

    /** Otherwise who belongs to the cluster would depend on who leads it first. */
    private void requireSameFounders(NodeId other, NodeInfo who) {
        Set<NodeId> ours = config.nodes().stream().map(NodeConfig::id).collect(Collectors.toCollection(TreeSet::new));
        Set<NodeId> theirs = who.membership().members().stream()
                .filter(member -> member.incarnation() == 1)
                .map(Member::id)
                .collect(Collectors.toCollection(TreeSet::new));
        // Since a cluster has begun, nodes may have been removed from it, or added to the file.
        boolean same = who.clusterId().isPresent() ? ours.containsAll(theirs) : ours.equals(theirs);
        if (!same) {
            throw new NodeStartException(other + " has nodes " + theirs + " in cluster " + config.name()
                    + ", and the configuration of " + self.id() + " has " + ours
                    + "; start a new cluster with the same file on every node");
        }
    }

    /**
     * Returns who this node will be in the running cluster that it wants to be added to.
     *
     * @param silence told why a node has given no answer, on this thread
     * @throws NodeStartException if another cluster answers
     */
    NodeIdentity join(Consumer<String> silence) {
        PeerDiscovery.Answers answers = await(
                soFar -> {
                    refuseOlder(soFar, id -> true);
                    soFar.known().forEach(this::requireOurs);
                    return !founded(soFar).isEmpty();
                },
                soFar -> {
                    soFar.silent().values().forEach(silence);
                    return "one of them must report the members of cluster " + config.name();
                });
        // Drawn, not counted: nobody remembers the nodes that were removed long ago.
        int incarnation = 2 + Randomness.system().below(Integer.MAX_VALUE - 2);
        return NodeIdentity.newcomer(self.id(), incarnation, founded(answers).get(0));
    }

    private static List<NodeInfo> founded(PeerDiscovery.Answers answers) {
        return answers.known().values().stream()
                .filter(who -> who.clusterId().isPresent() && !waits(who))
                .toList();
    }

    /** It is to be added to the cluster itself, and has not heard of anybody. */
    private static boolean waits(NodeInfo who) {
        return who.clusterId().isPresent() && who.membership().index() < 0;
    }

    private void requireOurs(NodeId expected, NodeInfo who) {
        NodeConfig there = config.node(expected).orElseThrow();
        if (!who.cluster().equals(config.name()) || !who.node().equals(expected)) {
            throw new NodeStartException("at " + there.binaryAddress() + ", where the configuration has " + expected
                    + " of cluster " + config.name() + ", " + who.node() + " of cluster " + who.cluster()
                    + " answers; correct the configuration, or stop what runs there");
        }
        requireLevel(who);
    }

    private boolean isTooNew(NodeInfo who) {
        return who.cluster().equals(config.name()) && who.levels().cluster().isAbove(Level.NEWEST);
    }

    private void requireLevel(NodeInfo who) {
        if (isTooNew(who)) {
            throw new NodeStartException(NewerVersionException.of(
                            "cluster " + config.name(), who.levels().cluster())
                    .getMessage());
        }
    }

    /** The newest that this version and all configured nodes that have answered can do: at that level a new cluster begins. */
    Level common() {
        return latest.known().entrySet().stream()
                .filter(answer -> answer.getKey().equals(answer.getValue().node()))
                .map(answer -> answer.getValue().levels().node())
                .reduce(Level.NEWEST, Level::orLower);
    }

    /** The binary port of a node may be right and its Raft address somebody else's. */
    private static void requireSameRaftAddress(NodeConfig there, NodeInfo who) {
        String says = who.membership()
                .member(there.id())
                .map(member -> member.endpoints().raft())
                .orElse(there.raftAddress());
        if (!says.equals(there.raftAddress())) {
            throw new NodeStartException(
                    there.id() + " reports the Raft address " + says + ", but this configuration has "
                            + there.raftAddress() + "; start a new cluster with the same file on every node");
        }
    }

    // ---- waiting

    private PeerDiscovery.Answers await(
            Predicate<PeerDiscovery.Answers> enough, Function<PeerDiscovery.Answers, String> hope) {
        long startedNanos = clock.monotonicNanos();
        while (true) {
            PeerDiscovery.Answers answers = discovery.askUntil(soFar -> decided(enough, soFar));
            latest = answers;
            try {
                if (enough.test(answers)) {
                    waitsFor = Optional.empty();
                    return answers;
                }
            } catch (NodeStartException refusal) {
                sleep(FAREWELL_MILLIS);
                throw refusal;
            }
            String line =
                    self.id() + " waits for " + String.join(" and ", silent(answers)) + ": " + hope.apply(answers);
            waitsFor = Optional.of(line);
            if (clock.monotonicNanos() - startedNanos > TimeUnit.MILLISECONDS.toNanos(TOLD_AFTER_MILLIS)) {
                tell(line);
            }
            sleep(AGAIN_MILLIS);
        }
    }

    private void sleep(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeStartException(self.id() + " was interrupted while it waited for the other nodes", e);
        }
    }

    private static boolean decided(Predicate<PeerDiscovery.Answers> enough, PeerDiscovery.Answers soFar) {
        try {
            return enough.test(soFar);
        } catch (NodeStartException refusal) {
            return true;
        }
    }

    private static List<String> silent(PeerDiscovery.Answers answers) {
        List<String> silent = answers.silent().entrySet().stream()
                .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                .toList();
        return silent.isEmpty() ? List.of("the others") : silent;
    }

    private void tell(String line) {
        if (!line.equals(told)) {
            told = line;
            waiting.accept(line);
        }
    }
}
