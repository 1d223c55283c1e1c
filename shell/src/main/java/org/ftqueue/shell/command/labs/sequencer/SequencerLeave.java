package org.ftqueue.shell.command.labs.sequencer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.node.MemberProbe;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "leave",
        description = {
            "Remove the last member from a group that was started with --port. The member's process exits.",
            "No data is lost: the other members continue with the same queues. Only the member with the highest",
            "id can leave, so that ids stay consecutive from 0."
        },
        footer = {"", "Examples:", "  ftq sequencer leave 3", "  ftq sequencer leave 3 --connect udp://127.0.0.1:9000"})
final class SequencerLeave extends ShellCommand {
    @Parameters(paramLabel = "MEMBER", description = "The id of the last member.")
    private String member;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        List<NodeAddress> some = SequencerCommands.group(shell.cluster()).nodes();
        long endNanos = System.nanoTime() + shell.deadline().toNanos();
        List<String> members = members(some, shell.deadline());
        int id = id(members.size());
        ask(NodeAddress.parse("udp://" + members.get(id)), shell.deadline());
        // The first member never leaves.
        List<NodeAddress> first = List.of(NodeAddress.parse("udp://" + members.get(0)));
        while (members(first, shell.deadline()).size() > id) {
            if (System.nanoTime() - endNanos >= 0) {
                throw new Failure(
                        ExitCode.UNAVAILABLE,
                        "member " + id + " is still leaving: 'ftq sequencer status' shows its progress");
            }
            Thread.sleep(20);
        }
        return ExitCode.APPLIED;
    }

    private int id(int members) {
        try {
            int id = Integer.parseInt(member);
            if (id >= 0 && id < members) {
                return id;
            }
        } catch (NumberFormatException notOne) {
            // falls through to the one message
        }
        throw new Failure(
                ExitCode.REJECTED,
                "there is no member " + member + ": "
                        + (members == 1 ? "the id of the only member is 0" : "the ids are 0 to " + (members - 1)));
    }

    private static List<String> members(List<NodeAddress> some, Duration deadline) {
        Optional<Packet.Welcome> found = some.stream()
                .map(address -> MemberProbe.welcome(address, deadline))
                .map(answer -> answer.handle((welcome, silence) -> Optional.ofNullable(welcome)))
                .toList()
                .stream()
                .flatMap(answer -> answer.join().stream())
                .findFirst();
        return found.orElseThrow(
                        () -> new Failure(ExitCode.UNAVAILABLE, "no member answers at " + NodeAddress.join(some)))
                .members();
    }

    private static void ask(NodeAddress last, Duration deadline) {
        try {
            MemberProbe.leave(last, deadline).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof MemberProbe.RefusedException refused) {
                throw new Failure(ExitCode.REJECTED, refused.getMessage());
            }
            throw new Failure(ExitCode.UNAVAILABLE, e.getCause().getMessage());
        }
    }
}
