package org.ftqueue.shell.invocation;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.environment.Clients;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterReference;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.LearnedMembers;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.environment.PipedInput;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.StatusLine;
import org.ftqueue.shell.render.Visible;

/**
 * What a command that runs has at hand: the world, the options that apply to it, the cluster.
 *
 * @param state  of the script or prompt that the command belongs to
 * @param outer  what the lines of a shell or a script inherit; empty if this is the command line of a process
 * @param report where the failure of this command will be told
 */
public record Invocation(
        Environment environment,
        Clients clients,
        ShellState state,
        GlobalOptions options,
        Optional<GlobalOptions> outer,
        InputUse inputUse,
        FailureReport report) {
    /** A node that says nothing for so long is shown as unreachable, if another one answers. */
    public static final Duration NODE_PATIENCE = Duration.ofSeconds(1);

    /** Whose standard input it is. */
    public enum InputUse {
        /** The command's own: it may read data from it, and ask if a person sits there. */
        COMMAND,
        /** A person types commands, who can be asked. */
        PROMPT,
        /** A script is read from it, or runs from elsewhere without a person watching. */
        SCRIPT,
        /** A script runs from a file or from {@code -e}, so a command may read data from it, but not ask. */
        SCRIPT_DATA;

        /** Returns whether commands run without a person. */
        public boolean isScript() {
            return this == SCRIPT || this == SCRIPT_DATA;
        }

        /** Returns the use inside a script that such a command runs from a file or from {@code -e}. */
        public InputUse inScript() {
            return this == COMMAND || this == SCRIPT_DATA ? SCRIPT_DATA : SCRIPT;
        }
    }

    /** The same, but meaning this local cluster. */
    public Invocation forDirectory(Path directory) {
        return with(environment, options.forDirectory(directory));
    }

    /** The same, but in tables wherever it is printed, unless another format was chosen. */
    public Invocation forPerson() {
        return with(environment, options.forPerson());
    }

    /** The same in another world. */
    public Invocation in(Environment other) {
        return with(other, options);
    }

    /** Returns the same for an inner command, whose output is read by this one. */
    public Invocation captured(PrintStream out, PrintStream err, Format format) {
        return with(environment.captured(out, err), options.forInner(format));
    }

    private Invocation with(Environment newEnvironment, GlobalOptions newOptions) {
        return new Invocation(newEnvironment, clients, state, newOptions, outer, inputUse, report);
    }

    public Output output() {
        return new Output(
                environment.out(),
                environment.err(),
                options.format(environment.terminal()),
                environment.screen().columns(),
                environment.terminal().output()
                        || environment.screen().columns().isPresent(),
                options.suggestions());
    }

    /** Prints the answer; returns the code of a command that has one. */
    public ExitCode print(Result result) {
        output().print(result);
        return ExitCode.APPLIED;
    }

    public Duration deadline() {
        return options.deadline();
    }

    public ClusterChoice cluster() {
        return clients.clusters().choose(options.cluster(), options.credentials(), environment);
    }

    /** Returns the directory of the cluster that commands go to; empty if there is none, or it is known by its addresses. */
    public Optional<Path> clusterDirectory() {
        return ClusterReference.find(options.cluster(), environment).flatMap(cluster -> cluster.directory(environment));
    }

    /**
     * Returns the directory that {@code --dir}, {@code --context} or {@code FTQ_CONTEXT} names, for a command that starts, stops or
     * disturbs processes of this machine.
     *
     * @throws Failure if {@code --context} names a context without a directory
     */
    public Optional<Path> namedDirectory() {
        if (options.directory().isPresent() || options.connect().isPresent()) {
            return options.directory();
        }
        boolean variable = environment.variables().containsKey(ClusterChoice.CONTEXT_VARIABLE)
                && ClusterReference.variableDecides(environment);
        Optional<Path> named = options.context().isPresent() || variable ? clusterDirectory() : Optional.empty();
        if (named.isEmpty() && options.context().isPresent()) {
            throw Failure.usage("this command is for a cluster that 'ftq local' runs, and --context "
                    + options.context().get() + " names none; leave it out, or add --dir DIR");
        }
        return named;
    }

    /** The {@linkplain #namedDirectory named one}, or else the current cluster of this machine, or else the default one. */
    public LocalCluster localCluster() throws IOException {
        Path path = namedDirectory()
                .or(() -> environment.state().currentDirectory())
                .orElseGet(
                        () -> environment.state().unlessTest(environment.state().defaultCluster()));
        LocalCluster cluster = LocalCluster.open(LocalDirectory.at(path));
        environment.state().contexts().refresh(path, cluster::choice);
        return cluster;
    }

    /**
     * Returns the cluster for a feature that only Raft clusters have. Throws a {@link Failure} if commands go to another kind of target.
     *
     * @param what the feature, as the failure names it
     */
    public ClusterChoice clusterFor(String what) {
        ClusterChoice cluster = cluster();
        if (cluster.kind() != TargetKind.CLUSTER) {
            throw Failure.usage(what + " needs a Raft cluster, and " + NodeAddress.join(cluster.nodes())
                    + " is a sequencer group, which orders queues only; 'ftq sequencer status' shows its members");
        }
        return cluster;
    }

    /**
     * How the nodes answer. One that is silent for a second is a row without figures; that none answers at all is said only
     * when the deadline has passed, because on a busy machine it is more often late than true.
     */
    public ClusterView view() {
        ClusterChoice cluster = clusterFor("this command");
        ClusterView seen = look(
                limit -> ClusterView.of(cluster, limit),
                view -> view.answering().isEmpty());
        if (seen.refusal().isPresent()) {
            throw new Failure(ExitCode.AUTHENTICATION, seen.refusal().get());
        }
        if (cluster.context().isPresent()) {
            LearnedMembers.of(seen)
                    .ifPresent(
                            members -> members.tell(cluster, environment.state().contexts()));
        }
        return seen;
    }

    /** Asks members with the timeouts of {@link #view}: for a second, and then until the deadline if all were silent. */
    public <V> V look(Function<Duration, V> look, Predicate<V> silent) {
        V view = look.apply(patience());
        return silent.test(view) && NODE_PATIENCE.compareTo(deadline()) < 0
                ? look.apply(deadline().minus(NODE_PATIENCE))
                : view;
    }

    /** How long one node may take to answer. */
    public Duration patience() {
        return NODE_PATIENCE.compareTo(deadline()) < 0 ? NODE_PATIENCE : deadline();
    }

    /** A bar for a person who waits; nothing where no terminal is. */
    public Progress progress(String task, long steps) {
        return environment.terminal().error() ? Progress.bar(task, steps, environment.err()) : Progress.silent();
    }

    /** Returns a line that the caller must close, if a person sees both streams on a terminal that can erase a line. */
    public Optional<StatusLine> statusLine() {
        boolean watched = output().forPeople()
                && environment.terminal().output()
                && environment.terminal().error()
                && !environment.variables().getOrDefault("TERM", "dumb").equals("dumb");
        return watched
                ? Optional.of(new StatusLine(environment.err(), environment.screen()::columns))
                : Optional.empty();
    }

    public FtqClient client() {
        return client(cluster());
    }

    FtqClient client(ClusterChoice cluster) {
        return options.only()
                .map(node -> clients.client(address(node), deadline()))
                .orElseGet(() -> clients.client(cluster.nodes(), deadline()));
    }

    private NodeAddress address(NodeName node) {
        clusterFor("--only");
        NodeId id = NodeRoles.of(this).find(node);
        options.only(id);
        List<ClusterView.Member> members = view().members();
        return members.stream()
                .filter(member -> member.id().equals(Optional.of(id)))
                .map(ClusterView.Member::address)
                .findFirst()
                .orElseThrow(() -> Failure.usage("there is no node " + id + " in this cluster; there are "
                        + members.stream().map(ClusterView.Member::name).collect(Collectors.joining(", "))));
    }

    /**
     * Returns if it is all right to go on with a change of the cluster, which the question names.
     *
     * @param deed what is about to be done, as the question tells it
     * @throws Failure if nobody said yes
     */
    public void confirm(String deed) {
        confirm(deed, () -> "", this::agrees);
    }

    /** The same with details that take a request to find out. They are added only if a person is asked. */
    public void confirm(String deed, Supplier<String> details) {
        confirm(deed, details, this::agrees);
    }

    /** As {@link #confirm(String)}, for a change of files or of a database. The deed names them. */
    public void confirmWithoutCluster(String deed) {
        confirm(deed, () -> "", this::agreesWithoutCluster);
    }

    private void confirm(String deed, Supplier<String> details, Predicate<String> agrees) {
        if (options.yes()) {
            return;
        }
        if (!canAsk()) {
            throw Failure.usage("this would " + deed + "; add --yes to confirm without a prompt");
        }
        if (!agrees.test(deed + details.get())) {
            throw new Failure(ExitCode.REJECTED, "nothing was done");
        }
    }

    /** Whether somebody wants it: by --yes, or by an answer. For commands that first show what they would do. */
    public boolean agrees(String deed) {
        return options.yes()
                || (canAsk() && isYes("In the cluster " + cluster().nameAndAddress() + ", this will " + deed));
    }

    /** As {@link #agrees}, for a change of files or of a database. */
    public boolean agreesWithoutCluster(String deed) {
        return options.yes() || (canAsk() && isYes("This will " + deed));
    }

    private boolean isYes(String statement) {
        String answer = ask(statement + ". Go on? [y/N] ").orElse("").strip().toLowerCase(Locale.ROOT);
        return Set.of("y", "yes").contains(answer);
    }

    /** Opens a file of data, or standard input for {@code -}. Whatever is no regular file is a {@link PipedInput}. */
    public InputStream dataInput(Path file) throws IOException {
        if (!file.toString().equals("-")) {
            InputStream in = Files.newInputStream(file);
            return Files.isRegularFile(file) ? in : PipedInput.of(in);
        }
        if (inputUse == InputUse.PROMPT || inputUse == InputUse.SCRIPT) {
            throw Failure.usage("--file - reads standard input, which is where the commands come from; name a file");
        }
        InputStream in = environment.in();
        return in instanceof FileInputStream && Files.isRegularFile(Path.of("/dev/stdin")) ? in : PipedInput.of(in);
    }

    /** Returns the directory for temporary files: that in {@code TMPDIR}, or the JVM's. */
    public Path temporaryDirectory() {
        String named = environment.variables().getOrDefault("TMPDIR", "");
        return Path.of(named.isEmpty() ? System.getProperty("java.io.tmpdir") : named);
    }

    /** Whether a person is there to answer. */
    public boolean canAsk() {
        return environment.terminal().interactive() && !inputUse.isScript();
    }

    /** Makes a value from what was typed; what its constructor refuses is a mistake of the one who typed. */
    public static <T> T checked(Supplier<T> construction) {
        try {
            return construction.get();
        } catch (IllegalArgumentException e) {
            throw Failure.usage(e.getMessage());
        }
    }

    private Optional<String> ask(String question) {
        try {
            return environment.questions().ask(Visible.line(question));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
