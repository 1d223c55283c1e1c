package org.ftqueue.shell.command.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.offline.LogRepair;
import org.ftqueue.ordering.raft.disk.DamagedTail;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ftq log repair}: cuts a damaged tail off the log of a stopped node, after the operator has seen the risk. */
@Command(
        name = "repair",
        description = {
            "Truncate a damaged tail of the log, so that the node starts again after a power cut.",
            "It names the entries that it would drop and the risk, then asks; without a terminal, add --yes.",
            "A copy of the file is kept in DIR/before-repair-N. Damage that is not in the tail: exit code 7.",
            "Plain output is yes if the log was truncated, and no if it needed no repair."
        },
        footer = {"", "Examples:", "  ftq log repair data/n1", "  ftq log repair data/n1 --yes -o json"})
final class LogRepairCommand extends ShellCommand {
    @Parameters(paramLabel = "DIR", description = "Data directory of the node, which contains node.json.")
    private Path directory = Path.of("");

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        try (LogRepair repair = LogRepair.of(directory)) {
            Optional<DamagedTail> tail = repair.tail();
            Optional<Path> copy = Optional.empty();
            if (tail.isPresent()) {
                confirm(tail.get(), shell);
                copy = Optional.of(repair.apply());
            } else if (shell.output().forPeople()) {
                shell.output().remark("The node starts without a repair; nothing was changed.");
            }
            shell.print(Result.one(
                    Field.everywhere("repaired", tail.isPresent()),
                    Field.notPlain("file", tail.map(DamagedTail::file)),
                    Field.notPlain("position", tail.map(DamagedTail::position)),
                    Field.notPlain("bytes", tail.map(DamagedTail::bytes)),
                    Field.notPlain("firstEntry", tail.map(DamagedTail::first)),
                    Field.notPlain("lastEntry", tail.map(DamagedTail::last)),
                    Field.notPlain("committed", tail.map(DamagedTail::holdsCommitted)),
                    Field.notPlain("copy", copy)));
        }
        return ExitCode.APPLIED;
    }

    private static void confirm(DamagedTail tail, Invocation shell) {
        shell.output()
                .remark(
                        tail.holdsCommitted()
                                ? "This node had applied " + entries(tail.first(), tail.applied())
                                        + ": the disk has lost acknowledged data."
                                : "A power cut during a write leaves such a tail, and then none of it was acknowledged."
                                        + " A disk that lost acknowledged data can leave the same bytes.");
        shell.output()
                .remark("Risk: an acknowledged entry is lost if a leader is elected that does not have it. If the other"
                        + " nodes have a leader now, it sends the entries again. A single node has no other copy.");
        shell.confirmWithoutCluster("cut " + tail.file() + " at byte " + tail.position() + " and drop "
                + entries(tail.first(), tail.last()) + ", and any later entry that cannot be read");
    }

    private static String entries(long first, long last) {
        return first == last ? "entry " + first : "entries " + first + " to " + last;
    }
}
