package org.ftqueue.shell.recording;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.shell.app.ProgramListener;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.render.Fitting;

/** Collects the events of one script with their times, in bounded memory. Thread-safe; no method blocks. */
public final class Recorder implements Fault.Listener, ProgramListener {
    private static final String PROMPT = "ftq> ";
    private static final int MAX_PROGRAMS = 20;
    private static final int MAX_LOST_ENTRIES = 200;
    private static final int MAX_CHARS = 600_000;

    /** One command must not push the others out of the report. */
    private static final int MAX_CHARS_OF_COMMAND = 20_000;

    /** After so long without an answer, the role of a node is unknown. */
    private static final long SILENCE_MILLIS = 1_000;

    private final Instant began = Instant.now();
    private final LongSupplier clock;
    private final SafeText safe;

    private final Lines script = new Lines(MAX_CHARS);
    private Lines ofCommand = new Lines(MAX_CHARS_OF_COMMAND);
    private final Lines events = new Lines(MAX_CHARS);
    private final Map<String, Lines> programs = new LinkedHashMap<>();

    private final Spans commands = new Spans();
    private final Spans roles = new Spans();
    private final Spans runs = new Spans();
    private final Spans down = new Spans();
    private final Spans paused = new Spans();
    private final Spans network = new Spans();

    private final Map<String, Long> heardMillis = new HashMap<>();
    private final JobHistory jobs = new JobHistory();
    private final List<LostEntries> lost = new ArrayList<>();
    private final Set<String> omissions = new LinkedHashSet<>();
    private LogComparison logs = new LogComparison();
    private long lineCount;
    private long leaderTerm = -1;
    private long clusterMillis = -1;
    private long endMillis = -1;

    /**
     * Begins to record.
     *
     * @param clock returns the milliseconds since the script began
     * @param variables the script's environment, whose secrets stay out of the recording
     */
    public Recorder(LongSupplier clock, Map<String, String> variables) {
        this.clock = clock;
        this.safe = new SafeText(variables);
    }

    /** Begins to record a script that begins now. */
    public static Recorder fromNow(Map<String, String> variables) {
        long startNanos = System.nanoTime();
        return new Recorder(() -> (System.nanoTime() - startNanos) / 1_000_000, variables);
    }

    /** Returns milliseconds since the script began. */
    long now() {
        return clock.getAsLong();
    }

    // ---- the script

    /** Records a line of the shell's output, which includes the script's own lines. */
    public synchronized void printed(String line) {
        if (line.startsWith(PROMPT)) {
            endOutputOfCommand();
            script.add(line(Line.Kind.COMMAND, line.substring(PROMPT.length())));
        } else {
            ofCommand.add(line(Line.Kind.OUTPUT, line));
        }
    }

    private void endOutputOfCommand() {
        ofCommand.all().forEach(script::add);
        ofCommand = new Lines(MAX_CHARS_OF_COMMAND);
    }

    /** Records a command that has just ended with this exit code. */
    public synchronized void ran(String command, long fromMillis, int code) {
        String text = Fitting.cut(command, Lines.MAX_LINE_CHARS);
        commands.add(new Span("", code == 0 ? Span.Kind.COMMAND : Span.Kind.FAILED_COMMAND, fromMillis, now(), text));
    }

    // ---- faults

    @Override
    public synchronized void began(Fault fault) {
        if (fault.kind() == Fault.Kind.DOWN && fault.subjects().stream().allMatch(down::isOpen)) {
            // The restart of a dead process is no further fault.
            return;
        }
        event(Line.Kind.FAULT, fault.text());
        for (String subject : fault.subjects()) {
            switch (fault.kind()) {
                case DOWN -> {
                    roles.end(subject, now());
                    paused.end(subject, now());
                    if (!down.isOpen(subject)) {
                        down.begin(subject, Span.Kind.DOWN, fault.text(), now());
                    }
                }
                case PAUSED -> {
                    roles.end(subject, now());
                    paused.begin(subject, Span.Kind.PAUSED, fault.text(), now());
                }
                case NETWORK -> network.begin(subject, Span.Kind.NETWORK, fault.text(), now());
                case HANDOVER -> {
                    // It has no duration.
                }
            }
        }
    }

    @Override
    public synchronized void repaired(Fault.Kind kind, List<String> subjects) {
        switch (kind) {
            case DOWN -> repair(down, subjects, " runs again");
            case PAUSED -> repair(paused, subjects, " is resumed");
            case NETWORK -> repair(network, subjects, " is healed");
            case HANDOVER -> {
                // It needs no repair.
            }
        }
    }

    private void repair(Spans faults, List<String> subjects, String words) {
        for (String subject : subjects) {
            if (faults.end(subject, now())) {
                event(Line.Kind.REPAIR, subject + words);
            }
        }
    }

    // ---- the cluster

    /** Records that later answers come from another cluster. */
    public synchronized void clusterReplaced() {
        endCluster();
        logs = new LogComparison();
        leaderTerm = -1;
        jobs.restart();
    }

    private void endCluster() {
        heardMillis.forEach((node, heard) -> roles.end(node, now() - heard > SILENCE_MILLIS ? heard : now()));
        heardMillis.clear();
        logs.remaining().forEach(this::keep);
        Stream.of(down, paused, network).forEach(faults -> faults.endAll(now()));
    }

    /** Records the answer of a node. */
    public synchronized void sampled(NodeSample sample) {
        if (!answered()) {
            return;
        }
        Long heard = heardMillis.put(sample.node(), now());
        if (heard != null && now() - heard > SILENCE_MILLIS) {
            roles.end(sample.node(), heard);
        }
        String role = sample.role() == Span.Kind.LEADER
                ? "leader"
                : sample.role() == Span.Kind.FOLLOWER ? "follower" : "no leader";
        roles.begin(sample.node(), sample.role(), role + ", term " + sample.term(), now());
        if (sample.role() == Span.Kind.LEADER && sample.term() > leaderTerm) {
            leaderTerm = sample.term();
            event(Line.Kind.CLUSTER, sample.node() + " leads in term " + sample.term());
        }
        logs.add(sample, now()).ifPresent(entries -> {
            keep(entries);
            event(
                    Line.Kind.CLUSTER,
                    entries.node() + " has overwritten its " + entries.entries() + " of term " + entries.term());
        });
    }

    private void keep(LostEntries entries) {
        if (lost.size() < MAX_LOST_ENTRIES) {
            lost.add(entries);
        } else {
            omissions.add("Only the first " + MAX_LOST_ENTRIES + " cases of overwritten log entries were recorded.");
        }
    }

    /** Records the first page of the queues, as one replica has them at this index of the log. */
    public synchronized void counted(long index, QueueDetails.Page page) {
        if (answered()) {
            jobs.add(index, page.queues(), now());
            if (page.more()) {
                omissions.add("Only the jobs of the first " + page.queues().size() + " queues were counted.");
            }
        }
    }

    /** Notes an answer of the cluster, and returns false if it has come too late. */
    private boolean answered() {
        clusterMillis = clusterMillis < 0 ? now() : clusterMillis;
        return endMillis < 0;
    }

    // ---- programs

    @Override
    public synchronized void started(String program, long pid) {
        if (programs.size() < MAX_PROGRAMS) {
            programs.computeIfAbsent(program, name -> new Lines(MAX_CHARS));
        } else if (!programs.containsKey(program)) {
            omissions.add("Only the output of the first " + MAX_PROGRAMS + " programs was recorded.");
        }
        boolean again = down.end(program, now()) || runs.isOpen(program);
        runs.begin(program, Span.Kind.RUNNING, again ? "restarted" : "running", now());
        event(again ? Line.Kind.REPAIR : Line.Kind.PROGRAM, program + (again ? " was restarted" : " has started"));
    }

    @Override
    public synchronized void printed(String program, String line) {
        Lines lines = programs.get(program);
        if (lines != null) {
            lines.add(line(Line.Kind.OUTPUT, line));
        }
    }

    @Override
    public synchronized void exited(String program, int code, Cause cause) {
        if (endMillis >= 0) {
            return;
        }
        runs.end(program, now());
        String how = "exited with code " + code;
        switch (cause) {
            case FAILED, FAILED_AND_RESTARTS -> {
                runs.begin(program, Span.Kind.CRASHED, how, now());
                event(Line.Kind.FAULT, program + " " + how);
            }
            case FINISHED -> event(Line.Kind.PROGRAM, program + " " + how);
            case COMMAND -> {
                // The fault is recorded.
            }
        }
    }

    private Line line(Line.Kind kind, String text) {
        return new Line(++lineCount, now(), kind, text, 1);
    }

    private void event(Line.Kind kind, String text) {
        events.add(line(kind, text));
    }

    // ---- the end

    /** Ends the timeline, unless it has ended. The shell then removes its cluster and programs, of which only the output is recorded. */
    public synchronized void end() {
        if (endMillis < 0) {
            endCluster();
            runs.endAll(now());
            endMillis = now();
        }
    }

    /** Returns a line of other origin as a recording would have it. */
    public String safe(String line) {
        return safe.of(line);
    }

    /** Ends the timeline, and returns all that was recorded. */
    public synchronized Recording finish() {
        end();
        endOutputOfCommand();
        Map<String, List<Line>> output = new LinkedHashMap<>();
        programs.forEach((name, lines) -> output.put(safe(name), safe(lines)));
        List<Spans> all = List.of(commands, roles, runs, down, paused, network);
        long omitted = all.stream().mapToLong(Spans::omitted).sum();
        if (omitted > 0) {
            omissions.add(omitted + " bars from the middle of the timeline were not recorded.");
        }
        return new Recording(
                began,
                Math.max(0, Math.min(clusterMillis, endMillis)),
                endMillis,
                safe(script),
                safe(events),
                output,
                all.stream()
                        .flatMap(spans -> spans.ended().stream())
                        .map(span -> new Span(
                                safe(span.subject()),
                                span.kind(),
                                span.fromMillis(),
                                span.toMillis(),
                                safe(span.text())))
                        .toList(),
                List.copyOf(jobs.until(endMillis)),
                List.copyOf(lost),
                List.copyOf(omissions));
    }

    private List<Line> safe(Lines lines) {
        List<Line> all = lines.all();
        List<String> texts = safe.of(all.stream().map(Line::text).toList());
        return IntStream.range(0, all.size())
                .mapToObj(i -> all.get(i).withText(texts.get(i)))
                .toList();
    }
}
