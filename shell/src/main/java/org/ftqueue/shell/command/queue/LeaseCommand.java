package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says what became of items that were taken. */
abstract class LeaseCommand extends ShellCommand implements DashedWords {
    private final String name;

    @Parameters(
            arity = "0..*",
            paramLabel = "LABEL LEASE",
            description =
                    "The queue, and leases as 'ftq queue take' printed them. With --id, all arguments are leases.")
    private List<String> words = List.of();

    @Option(names = "--id", paramLabel = "N", description = "Id of the queue, instead of its label.")
    private Integer id;

    LeaseCommand(String name) {
        this.name = name;
    }

    /** What is to be done with each lease. */
    abstract QueueCommand.Settlement settlement(Lease lease);

    /** The options that {@link #settlement} depends on, as they are typed. */
    List<String> optionWords() {
        return List.of();
    }

    @Override
    protected final ExitCode run(Invocation shell) {
        LeaseWords given = new LeaseWords(words, id);
        if (given.operands().isEmpty()) {
            throw Failure.usage("which lease? 'ftq queue " + name + " LABEL LEASE…'; 'ftq queue take' prints leases");
        }
        List<QueueCommand.Settlement> settlements = given.operands().stream()
                .map(word -> Invocation.checked(() -> settlement(LeaseWords.lease(word))))
                .toList();
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        given.checkQueue(
                settlements.stream().map(QueueCommand.Settlement::lease).toList(), operations);
        List<String> lost = new ArrayList<>();
        List<Failure> refusals = new ArrayList<>();
        List<Lease> settled = new ArrayList<>();
        GivenBackItems givenBack = new GivenBackItems(shell);
        KeptResults results = new KeptResults(shell.output());
        SettlementRequests requests = new SettlementRequests(
                operations,
                (settlement, reply) -> {
                    settled.add(settlement.lease());
                    if (settlement instanceof QueueCommand.GiveBack giveBack) {
                        givenBack.answered(giveBack, reply);
                    } else if (settlement instanceof QueueCommand.AcknowledgeAndKeep ack) {
                        results.answered(ack, reply);
                    }
                },
                (settlement, refusal) -> {
                    lost.add(settlement.lease().toString());
                    refusals.add(refusal);
                });
        Optional<Operations.Done> last = work.run(
                failure -> interrupted(failure, settled.size() + lost.size(), lost), () -> requests.send(settlements));
        if (!refusals.isEmpty()) {
            Failure why = refusals.get(refusals.size() - 1);
            throw settlements.size() == 1
                    ? why
                    : why.because("of " + settlements.size() + " leases, these were no longer valid: "
                            + String.join(", ", lost) + " (" + Reason.LEASE_LOST + ")");
        }
        return operations.print(
                last.orElseThrow(),
                results.withCount(givenBack.withItems(Field.notPlain("settled", settlements.size()))));
    }

    /**
     * @param before how many leases came before the one that failed
     * @param lost   those of them that were over
     */
    private Failure interrupted(Failure failure, int before, List<String> lost) {
        if (before == 0) {
            return failure;
        }
        int at = (id == null ? 1 : 0) + before;
        List<String> again = new ArrayList<>(List.of("queue", name));
        again.addAll(optionWords());
        if (id != null) {
            again.addAll(List.of("--id", id.toString()));
        } else {
            again.add(words.get(0));
        }
        again.addAll(words.subList(at, words.size()));
        String line = "the " + before + " before were settled"
                + (lost.isEmpty() ? "" : ", except for those that were no longer valid: " + String.join(", ", lost))
                + (at < words.size() ? "; continue with the leases from " + words.get(at) + " on" : "");
        return failure.at(new Failure.Step(line, again));
    }
}
