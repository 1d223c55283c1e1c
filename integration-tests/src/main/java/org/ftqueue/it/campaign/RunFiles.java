package org.ftqueue.it.campaign;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.HistoryText;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.chat.ChatHistory;
import org.ftqueue.it.check.chat.ChatHistoryText;
import org.ftqueue.it.check.progress.CpuShortage;
import org.ftqueue.it.check.progress.Observation;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.lab.page.HtmlPage;
import org.ftqueue.lab.page.MarkdownPage;
import org.ftqueue.lab.page.Report;

/**
 * A run in a directory: its plan, what befell the cluster, who led, what clients saw, and the report. Everything is text; the
 * histories are packed.
 */
public record RunFiles(Path directory) {
    private static final String PLAN = "plan.properties";
    private static final String STRIKES = "faults.txt";
    private static final String REIGNS = "leaders.txt";
    private static final String REPLICAS = "replicas.txt";
    private static final String INCIDENTS = "incidents.txt";
    private static final String SHORTAGES = "cpu-shortages.txt";
    private static final String QUEUES = "queues.txt.gz";
    private static final String CHAT = "chat.txt.gz";
    private static final String WORK = "work.txt.gz";
    private static final String JOBS = "jobs.txt.gz";
    private static final String PROGRESS = "progress.txt.gz";
    private static final String EQUAL = "equal";
    private static final String UNDECIDED = "undecided: ";

    /**
     * Writes what is going to be done, so that it can be done again however it ends.
     *
     * @throws IllegalArgumentException if something is in the directory already
     */
    public void begin(Plan plan) throws IOException {
        Files.createDirectories(directory);
        try (Stream<Path> files = Files.list(directory)) {
            if (files.findAny().isPresent()) {
                throw new IllegalArgumentException(directory + " is not empty; name another with --out");
            }
        }
        Files.write(directory.resolve(PLAN), lines(plan));
    }

    /** Writes what came of it. */
    public void write(Recorded run) throws IOException {
        Files.write(
                directory.resolve(STRIKES),
                run.strikes().stream().map(FaultInterval::toString).toList());
        Files.write(
                directory.resolve(REIGNS),
                run.reigns().stream().map(LeaderInterval::toString).toList());
        Files.writeString(
                directory.resolve(REPLICAS),
                run.replicas() instanceof Verdict.Passed
                        ? EQUAL
                        : run.replicas() instanceof Verdict.Undecided undecided
                                ? UNDECIDED + undecided.why()
                                : run.replicas().toString());
        Files.write(directory.resolve(INCIDENTS), run.incidents());
        Files.write(
                directory.resolve(SHORTAGES),
                run.shortages().stream().map(CpuShortage::toString).toList());
        pack(QUEUES, HistoryText.write(run.queues()));
        pack(CHAT, ChatHistoryText.write(run.chat()));
        pack(WORK, WorkHistoryText.write(run.work()));
        if (run.jobs().isPresent()) {
            pack(JOBS, WorkHistoryText.write(run.jobs().get()));
        }
        if (run.observations().isPresent()) {
            pack(
                    PROGRESS,
                    run.observations().get().stream().map(Observation::toString).collect(Collectors.joining("\n")));
        }
    }

    /** Judges the run and writes the report, over an older one. */
    public List<Recorded.Judgement> report(Recorded run) throws IOException {
        List<Recorded.Judgement> judgements = run.judge();
        Report report = RunReport.of(run, judgements);
        Files.writeString(directory.resolve(HtmlPage.FILE), HtmlPage.of(report));
        Files.writeString(directory.resolve(MarkdownPage.FILE), MarkdownPage.of(report));
        return judgements;
    }

    public Path html() {
        return directory.resolve(HtmlPage.FILE);
    }

    /** @throws IllegalArgumentException in one line, if it is not what {@link #write} has written */
    public Recorded read() throws IOException {
        Plan plan = plan();
        String replicas = Files.readString(directory.resolve(REPLICAS)).strip();
        History queues = HistoryText.read(unpack(QUEUES));
        ChatHistory chat = ChatHistoryText.read(unpack(CHAT));
        WorkHistory work = plan.workers() > 0 ? WorkHistoryText.read(unpack(WORK)) : WorkHistory.EMPTY;
        Path incidents = directory.resolve(INCIDENTS);
        Path shortages = directory.resolve(SHORTAGES);
        return new Recorded(
                plan,
                Files.readAllLines(directory.resolve(STRIKES)).stream()
                        .map(FaultInterval::parse)
                        .toList(),
                Files.readAllLines(directory.resolve(REIGNS)).stream()
                        .map(LeaderInterval::parse)
                        .toList(),
                queues,
                chat,
                work,
                Files.exists(directory.resolve(JOBS))
                        ? Optional.of(WorkHistoryText.read(unpack(JOBS)))
                        : Optional.empty(),
                replicas.equals(EQUAL)
                        ? new Verdict.Passed()
                        : replicas.startsWith(UNDECIDED)
                                ? new Verdict.Undecided(replicas.substring(UNDECIDED.length()))
                                : new Verdict.Violated(List.of(replicas)),
                // Runs of earlier versions have no such files.
                Files.exists(incidents) ? Files.readAllLines(incidents) : List.of(),
                Files.exists(directory.resolve(PROGRESS))
                        ? Optional.of(
                                unpack(PROGRESS).lines().map(Observation::parse).toList())
                        : Optional.empty(),
                Files.exists(shortages)
                        ? Files.readAllLines(shortages).stream()
                                .map(CpuShortage::parse)
                                .toList()
                        : List.of());
    }

    public Plan plan() throws IOException {
        Path file = directory.resolve(PLAN);
        if (!Files.exists(file)) {
            throw new IllegalArgumentException("there is no run in " + directory + ": " + PLAN + " is missing");
        }
        Properties properties = new Properties();
        try (BufferedReader in = Files.newBufferedReader(file)) {
            properties.load(in);
        }
        List<FaultChoice> kinds = new ArrayList<>();
        for (String name : properties.getProperty("kinds", "").split(",")) {
            try {
                kinds.add(FaultChoice.parse(name));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file + " names no kind of fault: '" + name + "'", e);
            }
        }
        return new Plan(
                Long.parseLong(properties.getProperty("seed")),
                Integer.parseInt(properties.getProperty("nodes")),
                Integer.parseInt(properties.getProperty("faults")),
                kinds,
                Integer.parseInt(properties.getProperty("clients")),
                Integer.parseInt(properties.getProperty("users")),
                // Runs of earlier versions had none.
                Integer.parseInt(properties.getProperty("workers", "0")),
                Boolean.parseBoolean(properties.getProperty("brief")),
                Boolean.parseBoolean(properties.getProperty("tls")),
                Boolean.parseBoolean(properties.getProperty("intermediateCa")),
                Integer.parseInt(properties.getProperty("heapMebibytes", "0")),
                Boolean.parseBoolean(properties.getProperty("itemsInHeap")),
                Transport.parse(properties.getProperty("transport", "frames")));
    }

    private static List<String> lines(Plan plan) {
        return List.of(
                "seed=" + plan.seed(),
                "nodes=" + plan.nodes(),
                "faults=" + plan.faults(),
                "kinds=" + plan.kinds().stream().map(FaultChoice::toString).collect(Collectors.joining(",")),
                "clients=" + plan.clients(),
                "users=" + plan.users(),
                "workers=" + plan.workers(),
                "brief=" + plan.brief(),
                "tls=" + plan.tls(),
                "intermediateCa=" + plan.intermediateCa(),
                "heapMebibytes=" + plan.heapMebibytes(),
                "itemsInHeap=" + plan.itemsInHeap(),
                "transport=" + plan.transport());
    }

    private void pack(String file, String text) throws IOException {
        try (Writer out = new OutputStreamWriter(
                new GZIPOutputStream(Files.newOutputStream(directory.resolve(file))), StandardCharsets.UTF_8)) {
            out.write(text);
        }
    }

    private String unpack(String file) throws IOException {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(Files.newInputStream(directory.resolve(file))), StandardCharsets.UTF_8))) {
            return in.lines().collect(Collectors.joining("\n"));
        }
    }

    /** What is wanted, or the next name in a directory that nothing has yet. */
    public static RunFiles next(Path parent, Optional<Path> wanted) {
        if (wanted.isPresent()) {
            return new RunFiles(wanted.get());
        }
        int number = 1;
        while (Files.exists(parent.resolve("faults-" + number))) {
            number++;
        }
        return new RunFiles(parent.resolve("faults-" + number));
    }
}
