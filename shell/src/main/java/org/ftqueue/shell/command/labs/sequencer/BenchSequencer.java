package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastGroup;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastPlan;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastRun;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.InUnit;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ftq bench sequencer}: how fast a group orders, without queues. */
@Command(
        name = "sequencer",
        description = {
            "Measure how fast sequencer groups on this machine order messages, without queues.",
            "Starts new member processes for each loss rate. All members send: first at a low rate to measure",
            "latency (from sending to local delivery), then at full speed to measure throughput. The benchmark",
            "fails unless all members deliver the same messages in the same order.",
            "For queue operations through clients: 'ftq --connect udp://… bench queue'."
        },
        footer = {
            "",
            "Examples:",
            "  ftq bench sequencer",
            "  ftq bench sequencer --members 5 --loss 0,1%%,10%%,30%% --seconds 5 -o json",
            "  ftq bench sequencer --strict --datagram 1400"
        })
public final class BenchSequencer extends ShellCommand {
    private static final Table<MulticastRun> TABLE = new Table<MulticastRun>()
            .column(Column.everywhere("loss"), run -> new Cell.Real(run.plan().loss(), 3))
            .column(Column.everywhere("members"), run -> run.plan().members())
            .column(Column.notPlain("datagramBytes"), run -> run.plan().datagramBytes())
            .column(Column.notPlain("strict"), run -> run.plan().strict())
            .column(Column.notPlain("messageBytes"), run -> run.plan().messageBytes())
            .column(
                    Column.everywhere("deliveredPerSecond").titled("delivered/s"),
                    run -> new Cell.Real(run.deliveredPerSecond(), 0))
            .column(Column.everywhere("sentPerSecond").titled("sent/s"), run -> new Cell.Real(run.sentPerSecond(), 0))
            .column(Column.everywhere("p50Micros").titled("p50 µs"), run -> new Cell.Real(run.p50Micros(), 0))
            .column(Column.everywhere("p99Micros").titled("p99 µs"), run -> new Cell.Real(run.p99Micros(), 0))
            .column(Column.notPlain("drained"), MulticastRun::drained);

    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of member processes (default: 3).")
    private int members;

    @Option(
            names = "--loss",
            paramLabel = "SHARE",
            split = ",",
            defaultValue = "0",
            converter = FaultOptions.Share.class,
            description = "Loss rates for each member's incoming datagrams, with one run per rate, such as 0,1%%,0.1 "
                    + "(default: 0).")
    private List<Double> losses;

    @Option(
            names = "--datagram",
            converter = InUnit.Bytes.class,
            paramLabel = "BYTES",
            defaultValue = "60000",
            description = "Maximum datagram size in bytes, 512 to 60000 (default: 60000).")
    private int datagramBytes;

    @Option(
            names = "--strict",
            description = "Disable batching: one message per sequence number, as in the textbook protocol.")
    private boolean strict;

    @Option(
            names = "--size",
            converter = InUnit.Bytes.class,
            paramLabel = "BYTES",
            defaultValue = "32",
            description = "Message size in bytes (default: 32).")
    private int size;

    @Option(
            names = "--warmup",
            converter = InUnit.Seconds.class,
            paramLabel = "N",
            defaultValue = "3",
            description = "Warm-up time in seconds, before measuring latency and again before measuring throughput "
                    + "(default: 3).")
    private int warmup;

    @Option(
            names = "--low",
            converter = InUnit.Seconds.class,
            paramLabel = "N",
            defaultValue = "3",
            description = "Seconds to measure latency at a low message rate (default: 3).")
    private int low;

    @Option(
            names = "--seconds",
            converter = InUnit.Seconds.class,
            paramLabel = "N",
            defaultValue = "5",
            description = "Seconds to measure throughput (default: 5).")
    private int seconds;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        if (datagramBytes < GroupConfig.MIN_DATAGRAM_BYTES || datagramBytes > GroupConfig.MAX_DATAGRAM_BYTES) {
            throw Failure.usage("a datagram has " + GroupConfig.MIN_DATAGRAM_BYTES + " to "
                    + GroupConfig.MAX_DATAGRAM_BYTES + " bytes, not " + datagramBytes);
        }
        List<MulticastPlan> plans = Invocation.checked(() -> losses.stream()
                .map(loss -> new MulticastPlan(members, loss, datagramBytes, strict, size, warmup, low, seconds))
                .toList());
        List<MulticastRun> runs = new ArrayList<>();
        try (Progress progress = shell.progress("groups", plans.size())) {
            for (MulticastPlan plan : plans) {
                runs.add(measure(plan));
                progress.reached(runs.size());
            }
        }
        return shell.print(TABLE.of("runs", runs));
    }

    private static MulticastRun measure(MulticastPlan plan) throws InterruptedException {
        try {
            return MulticastGroup.run(plan);
        } catch (IOException e) {
            throw new Failure(ExitCode.REJECTED, e.getMessage());
        }
    }
}
