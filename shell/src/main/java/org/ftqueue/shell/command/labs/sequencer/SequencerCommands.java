package org.ftqueue.shell.command.labs.sequencer;

import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq sequencer}: queues ordered over UDP, by members that take turns. */
@Command(
        name = "sequencer",
        description = {
            "Run queues over UDP with a rotating sequencer, which tolerates packet loss but not crashes.",
            "The queue commands are the same; only the address differs: --connect udp://HOST:PORT,…"
        })
@Subcommands({
    SequencerCommands.Status.class,
    SequencerStart.class,
    SequencerLeave.class,
    LocalGroupCommands.class,
    SequencerDiagram.class
})
public final class SequencerCommands extends CommandGroup {

    /** The choice, if it is a group. */
    static ClusterChoice group(ClusterChoice choice) {
        if (choice.nodes().stream().anyMatch(node -> node.protocol() != NodeAddress.Protocol.UDP)) {
            throw Failure.usage("this command needs a sequencer group, and "
                    + NodeAddress.join(choice.nodes())
                    + " is a Raft cluster, which 'ftq cluster status' shows; a group's address begins with udp://");
        }
        return choice;
    }

    @Command(
            name = "status",
            description = {
                "Show each member's next sequence numbers to deliver and to order, the turn, and missing messages.",
                "Unreachable members are listed too. Exit code 4 if none answers.",
                "Plain output has seven columns, separated by tabs: id, phase, nextDelivered, nextOrdered, turn,",
                "waiting, missing. A narrow terminal shows fewer columns; -o json and -o csv have all of them."
            },
            footer = {
                "",
                "Examples:",
                "  ftq sequencer status",
                "  ftq sequencer status --connect udp://127.0.0.1:7601 -o json",
                "  ftq watch 1 sequencer status"
            })
    static final class Status extends ReadingCommand {
        @Override
        protected ExitCode run(Invocation shell) {
            ClusterChoice group = group(shell.cluster());
            GroupView view = shell.look(timeout -> GroupView.of(group, timeout), seen -> !seen.answers());
            shell.print(MemberTable.of(view));
            view.hints().forEach(shell.output()::remark);
            return view.answering().isEmpty() ? ExitCode.UNAVAILABLE : ExitCode.APPLIED;
        }
    }
}
