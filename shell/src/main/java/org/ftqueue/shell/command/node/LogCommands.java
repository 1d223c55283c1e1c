package org.ftqueue.shell.command.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.offline.StoppedNode;
import org.ftqueue.offline.StoredEntry;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq log}: what a node has on its disk, while it does not run. */
@Command(name = "log", description = "Verify, dump and repair the stored data of a stopped node.")
@Subcommands({LogCommands.Verify.class, LogCommands.Dump.class, LogRepairCommand.class})
public final class LogCommands extends CommandGroup {

    /** A command that looks into the directory of a stopped node. */
    private abstract static class Look extends ReadingCommand {
        @Parameters(paramLabel = "DIR", description = "Data directory of the node, which contains node.json.")
        private Path directory;

        @Override
        protected final ExitCode run(Invocation shell) throws IOException {
            check();
            try (StoppedNode node = StoppedNode.open(directory)) {
                look(node, shell);
            }
            return ExitCode.APPLIED;
        }

        /** Refuses options that make no sense. */
        void check() {}

        abstract void look(StoppedNode node, Invocation shell) throws IOException;
    }

    @Command(
            name = "verify",
            description = {
                "Verify all data that the node would start from, without changing it.",
                "If the node would refuse to start, prints the file, byte offset and remedy, and exits with code 7.",
                "Damaged or missing chunks are listed and also cause exit code 7, but the node can still start.",
                "An incomplete write from a crash is not damage: the next start removes it.",
                "Plain output has two columns, separated by a tab: part, found."
            },
            footer = {"", "Examples:", "  ftq log verify data/n1", "  ftq log verify data/n1 -o json"})
    static final class Verify extends Look {
        private static final Table<StoppedNode.Part> TABLE = new Table<StoppedNode.Part>()
                .column(Column.everywhere("part"), StoppedNode.Part::name)
                .column(Column.everywhere("found"), StoppedNode.Part::found);

        @Override
        void look(StoppedNode node, Invocation shell) throws IOException {
            List<StoppedNode.Part> parts = node.verify();
            shell.print(TABLE.of("parts", parts));
            long lost = parts.stream().filter(StoppedNode.Part::isLostChunk).count();
            if (lost > 0) {
                throw Failure.configuration("damaged or missing chunks: " + lost
                        + "; the node still starts, and fetches them from the other nodes");
            }
        }
    }

    @Command(
            name = "dump",
            description = {
                "Show the log entries, with their clients and requests, in the order that every node applies them.",
                "If the log is damaged, prints the position of the damage and exits with code 7.",
                "Passwords are never shown; the bodies of jobs and messages only with --payload.",
                "Plain output has four columns, separated by tabs: index, term, kind, what."
            },
            footer = {
                "",
                "Examples:",
                "  ftq log dump data/n1",
                "  ftq log dump data/n1 --from 1000 --count 20 --payload",
                "  ftq log dump data/n1 -o json"
            })
    static final class Dump extends Look {
        /** So many requests of one entry fit a line. */
        private static final int SHOWN = 3;

        private static final Table<StoredEntry.Request> CONTENTS = new Table<StoredEntry.Request>()
                .column(Column.everywhere("id"), StoredEntry.Request::id)
                .column(Column.everywhere("what"), StoredEntry.Request::what);

        private static final Table<StoredEntry> TABLE = new Table<StoredEntry>()
                .column(Column.everywhere("index"), StoredEntry::index)
                .column(Column.everywhere("term"), StoredEntry::term)
                .column(Column.everywhere("kind"), StoredEntry::kind)
                .column(
                        Column.notPlain("requests"),
                        entry -> entry.kind().equals("requests")
                                ? entry.requests().size()
                                : 0)
                .column(Column.notPlain("bytes"), StoredEntry::bytes)
                .column(Column.everywhere("what"), entry -> summary(entry.requests()))
                .column(Column.onlyData("file"), StoredEntry::file)
                .column(Column.onlyData("position"), StoredEntry::position)
                .column(Column.onlyJson("contents"), entry -> CONTENTS.inside(entry.requests()));

        @Option(
                names = "--from",
                paramLabel = "INDEX",
                defaultValue = "0",
                description = "Index of the first entry to show (default: 0).")
        private long from;

        @Option(
                names = "--count",
                paramLabel = "N",
                defaultValue = "100",
                description = "Number of entries to show (default: 100).")
        private int count;

        @Option(names = "--payload", description = "Show the bodies of jobs and messages, too.")
        private boolean payload;

        @Override
        void check() {
            if (from < 0) {
                throw Failure.usage("--from " + from + ": entries are counted from 0");
            }
            if (count < 1) {
                throw Failure.usage("--count " + count + ": at least one entry");
            }
        }

        @Override
        void look(StoppedNode node, Invocation shell) throws IOException {
            StoppedNode.Entries found = node.entries(from, count, payload);
            shell.print(TABLE.of("entries", found.entries(), Field.onlyData("more", found.more())));
            if (found.more() && shell.output().forPeople()) {
                shell.output()
                        .remark("More follow: --from "
                                + (found.entries()
                                                .get(found.entries().size() - 1)
                                                .index()
                                        + 1));
            }
            if (found.damage().isPresent()) {
                throw Failure.configuration(found.damage().get());
            }
        }

        private static String summary(List<StoredEntry.Request> requests) {
            String first = String.join(
                    "; ",
                    requests.stream()
                            .limit(SHOWN)
                            .map(StoredEntry.Request::what)
                            .toList());
            return requests.size() <= SHOWN ? first : first + "; and " + (requests.size() - SHOWN) + " more";
        }
    }
}
