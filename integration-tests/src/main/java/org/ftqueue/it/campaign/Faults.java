package org.ftqueue.it.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.fault.FaultKind;
import org.ftqueue.it.fault.Victim;
import org.ftqueue.it.mutant.Mutant;
import org.ftqueue.it.mutant.MutantClasses;
import org.ftqueue.it.process.Distribution;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code integration-tests/faults}: breaks a cluster of real processes on this machine, on purpose. */
@Command(
        name = "faults",
        mixinStandardHelpOptions = true,
        description = {
            "Break a cluster of real processes under load, and check everything that its clients were told.",
            "Exit code 0 if every guarantee held, 1 if one was broken, 2 for a wrong command, 3 if it could not be decided,",
            "as when progress was missed for lack of CPU time."
        },
        subcommands = {Faults.Kinds.class, Faults.Run.class, Faults.Replay.class, Faults.Reported.class})
public final class Faults {
    private static final int BROKEN = 1;
    private static final int WRONG = 2;
    private static final int UNDECIDED = 3;

    /** A minority must be able to fail; names of more nodes are not in {@code integration-tests/hosts}. */
    private static final int FEWEST_NODES = 3;

    private static final int MOST_NODES = 9;

    private static final int SMALLEST_HEAP = 96;
    private static final int LARGEST_HEAP = 256;

    /** Sources and classes of a server with a bug, in the directory of its run. */
    private static final String MUTANT = "mutant";

    private Faults() {}

    public static void main(String... arguments) {
        CommandLine commands = commands();
        System.exit(arguments.length == 0 ? usage(commands) : commands.execute(arguments));
    }

    /** Returns a new parser of the command line. */
    public static CommandLine commands() {
        CommandLine commands = new CommandLine(new Faults());
        commands.registerConverter(FaultChoice.class, converter(FaultChoice::parse));
        commands.registerConverter(Victim.class, converter(Victim::parse));
        commands.registerConverter(Transport.class, converter(Transport::parse));
        commands.setExecutionExceptionHandler((e, line, result) -> {
            boolean wrong = e instanceof IllegalArgumentException || e instanceof IOException;
            line.getErr().println("faults: " + (wrong ? e.getMessage() : e));
            return wrong ? WRONG : UNDECIDED;
        });
        return commands;
    }

    /** Makes picocli print the message of the parser, without the name of its exception. */
    private static <T> CommandLine.ITypeConverter<T> converter(Function<String, T> parser) {
        return text -> {
            try {
                return parser.apply(text);
            } catch (IllegalArgumentException e) {
                throw new CommandLine.TypeConversionException(e.getMessage());
            }
        };
    }

    private static int usage(CommandLine commands) {
        commands.usage(System.err);
        return WRONG;
    }

    /** Where a run is written to. */
    static final class Place {
        @Option(names = "--out", paramLabel = "DIR", description = "Where to write; faults-1, faults-2 … without it.")
        private Path directory;

        RunFiles files() {
            return RunFiles.next(Path.of(""), Optional.ofNullable(directory));
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "What can be done to a cluster.")
    static final class Kinds implements Callable<Integer> {
        @Override
        public Integer call() {
            for (FaultKind kind : FaultKind.values()) {
                String here = kind.isPossible() ? "" : " (not here: it needs " + kind.requirement() + ")";
                List<Victim> victims = FaultChoice.victimsOf(kind);
                System.out.printf(
                        "%-20s %s%s%s%n", kind, kind.what(), victims.isEmpty() ? "" : "; victims: " + victims, here);
            }
            return 0;
        }
    }

    @Command(
            name = "run",
            mixinStandardHelpOptions = true,
            description = "Start a cluster, load it, and do one thing after the other to it.",
            footer = {
                "",
                "Examples:",
                "  integration-tests/faults run",
                "  integration-tests/faults run --kinds kill-leader,one-way --faults 10",
                "  integration-tests/faults run --kinds hang-disk:joining,full-disk:leader --transport grpc",
                "  integration-tests/faults run --nodes 5 --faults 240 --users 32"
            })
    static final class Run implements Callable<Integer> {
        @Option(names = "--seed", description = "Repeats a plan; chosen without it.")
        private Long seed;

        @Option(names = "--nodes", description = "Of the cluster, 3 to 9; 3.", defaultValue = "3")
        private int nodes;

        @Option(names = "--faults", description = "How many; one of each kind without it.")
        private Integer faults;

        @Option(names = "--kinds", split = ",", description = "Each as KIND or KIND:VICTIM (default: all kinds).")
        private List<FaultChoice> kinds;

        @Option(
                names = "--victims",
                split = ",",
                description =
                        "Run each disk fault against each of these: follower, leader, candidate, candidates, joining.")
        private List<Victim> victims;

        @Option(names = "--clients", description = "Of the queues; 8.", defaultValue = "8")
        private int clients;

        @Option(names = "--users", description = "Of the chat; 8.", defaultValue = "8")
        private int users;

        @Option(names = "--workers", description = "Who take items under leases; 8.", defaultValue = "8")
        private int workers;

        @Option(names = "--brief", description = "Each fault as shortly as one of its kind may stay, without a rest.")
        private boolean brief;

        @Option(names = "--tls", description = "Nodes and clients have certificates, and speak TLS.")
        private boolean tls;

        @Option(
                names = "--intermediate-ca",
                description = "As --tls, under an intermediate CA and with the files of cert-manager.")
        private boolean intermediateCa;

        @Option(
                names = "--backlog-for-heap",
                paramLabel = "MIB",
                description = "Heaps of this size, 96 to 256, and a standing backlog of ten times as much.")
        private int heap;

        @Option(names = "--items-in-heap", description = "No item goes to disk; leaves out the faults of chunks.")
        private boolean itemsInHeap;

        @Option(names = "--transport", description = "Between the nodes: frames or grpc (default: frames).")
        private Transport transport = Transport.FRAMES;

        @Option(
                names = "--mutant",
                description = "Break a server with this bug, by what shows it; '--mutant list' names them.")
        private String mutant;

        @Mixin
        private Place place;

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (nodes < FEWEST_NODES || nodes > MOST_NODES) {
                throw new IllegalArgumentException(
                        "--nodes " + nodes + ": a cluster has " + FEWEST_NODES + " to " + MOST_NODES + " nodes here");
            }
            if (heap != 0 && (heap < SMALLEST_HEAP || heap > LARGEST_HEAP)) {
                throw new IllegalArgumentException("--backlog-for-heap " + heap + ": a small heap has " + SMALLEST_HEAP
                        + " to " + LARGEST_HEAP + " MiB");
            }
            if (itemsInHeap
                    && (heap != 0
                            || (kinds != null
                                    && kinds.stream().map(FaultChoice::kind).anyMatch(FaultKind::needsChunks)))) {
                throw new IllegalArgumentException(
                        "--items-in-heap makes no chunks; leave out --backlog-for-heap and the faults of chunks");
            }
            long chosen = seed == null ? System.nanoTime() : seed;
            if (mutant != null) {
                return callMutant(chosen);
            }
            List<FaultChoice> wanted = wanted();
            List<FaultChoice> possible =
                    wanted.stream().filter(choice -> choice.kind().isPossible()).toList();
            wanted.stream()
                    .filter(kind -> !possible.contains(kind))
                    .forEach(kind -> System.err.println(
                            "left out, since it needs " + kind.kind().requirement() + ": " + kind));
            int count = faults == null ? possible.size() : faults;
            Plan plan = new Plan(
                    chosen,
                    nodes,
                    count,
                    possible,
                    clients,
                    users,
                    workers,
                    brief,
                    tls || intermediateCa,
                    intermediateCa,
                    heap,
                    itemsInHeap,
                    transport);
            RunFiles files = place.files();
            files.begin(plan);
            return execute(plan, Distribution.ofSystemProperty(), files);
        }

        private List<FaultChoice> wanted() {
            List<FaultChoice> named = kinds != null
                    ? kinds
                    : FaultChoice.of(Arrays.stream(FaultKind.values())
                            .filter(kind -> !(itemsInHeap && kind.needsChunks()))
                            .toList());
            if (victims == null) {
                return named;
            }
            for (FaultChoice choice : named) {
                if (kinds != null && choice.against(victims).isEmpty()) {
                    throw new IllegalArgumentException(choice + " can hit none of " + victims
                            + "; leave out --victims, and write the disk faults as KIND:VICTIM");
                }
            }
            return named.stream()
                    .flatMap(choice -> choice.against(victims).stream())
                    .toList();
        }

        private int callMutant(long chosen) throws IOException, InterruptedException {
            if (mutant.equals("list")) {
                for (Mutant each : Mutant.values()) {
                    System.out.printf("%-22s %s%n", each, each.bug());
                }
                return 0;
            }
            if (kinds != null || victims != null || faults != null || brief) {
                throw new IllegalArgumentException(
                        "a mutant has faults of its own that show it; leave out --kinds, --victims, --faults and --brief");
            }
            Mutant bug = Mutant.named(mutant)
                    .orElseThrow(() ->
                            new IllegalArgumentException("'" + mutant + "' is no mutant; '--mutant list' names them"));
            Plan plan = new Plan(
                    chosen,
                    nodes,
                    bug.kinds().size(),
                    FaultChoice.of(bug.kinds()),
                    clients,
                    users,
                    workers,
                    false,
                    tls || intermediateCa,
                    intermediateCa,
                    heap,
                    itemsInHeap || bug.needsItemsInHeap(),
                    transport);
            RunFiles files = place.files();
            files.begin(plan);
            System.err.println("a server with a bug: " + bug.bug());
            Path repository = Path.of(System.getProperty("ftq.repository"));
            return execute(
                    plan,
                    MutantClasses.of(
                            bug,
                            Distribution.ofSystemProperty(),
                            repository,
                            files.directory().resolve(MUTANT)),
                    files);
        }
    }

    @Command(
            name = "replay",
            mixinStandardHelpOptions = true,
            description = "Do to a new cluster what was done in an earlier run.")
    static final class Replay implements Callable<Integer> {
        @Parameters(paramLabel = "DIR", description = "Of the earlier run.")
        private Path earlier;

        @Mixin
        private Place place;

        @Override
        public Integer call() throws IOException, InterruptedException {
            Plan plan = new RunFiles(earlier).plan();
            Path classes = MutantClasses.in(earlier.resolve(MUTANT));
            Distribution distribution = Distribution.ofSystemProperty();
            RunFiles files = place.files();
            files.begin(plan);
            return execute(plan, Files.exists(classes) ? distribution.behind(classes) : distribution, files);
        }
    }

    @Command(
            name = "report",
            mixinStandardHelpOptions = true,
            description = "Judge a run again, and write its report anew.")
    static final class Reported implements Callable<Integer> {
        @Parameters(paramLabel = "DIR", description = "Of the run.")
        private Path directory;

        @Override
        public Integer call() throws IOException {
            RunFiles files = new RunFiles(directory);
            return tell(files, files.report(files.read()));
        }
    }

    private static int execute(Plan plan, Distribution distribution, RunFiles files)
            throws IOException, InterruptedException {
        for (FaultChoice choice : plan.kinds()) {
            if (!choice.kind().isPossible()) {
                throw new IllegalArgumentException(
                        choice + " needs " + choice.kind().requirement());
            }
        }
        System.err.println("seed " + plan.seed() + ", " + plan.faults() + " faults, into " + files.directory());
        ProcessorShare atStart = ProcessorShare.now();
        try (Campaign campaign = new Campaign(plan, distribution, System.err::println)) {
            Recorded run = run(campaign);
            files.write(run);
            int code = tell(files, files.report(run));
            if (code != 0) {
                keepEvidence(campaign, files);
            }
            return code;
        } finally {
            System.err.println(ProcessorShare.now().since(atStart));
        }
    }

    /** What clients were told is worth judging however a run ends. */
    private static Recorded run(Campaign campaign) throws InterruptedException {
        try {
            return campaign.run();
        } catch (RuntimeException e) {
            return campaign.soFar(e);
        }
    }

    /** Logs and data of every node, as they are when nobody writes any more. */
    private static void keepEvidence(Campaign campaign, RunFiles files) {
        campaign.cluster().killAll();
        campaign.cluster().keepEvidence(files.directory().resolve("cluster"));
        System.err.println(
                "logs and data of the nodes are kept in " + files.directory().resolve("cluster"));
    }

    private static int tell(RunFiles files, List<Recorded.Judgement> judgements) {
        judgements.forEach(judgement -> System.out.print(judgement.text()));
        System.out.println(files.html());
        Verdict worst = Verdict.worst(
                judgements.stream().map(Recorded.Judgement::verdict).toList());
        return worst instanceof Verdict.Passed ? 0 : worst instanceof Verdict.Violated ? BROKEN : UNDECIDED;
    }
}
