package org.ftqueue.it.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.tls.Tls;

/**
 * A transaction whose answer stays in the stored data of a release; {@code ftq} has no command for one. {@code
 * integration-tests/fixtures} runs this source file on the client library of the release, so it uses no other class of the tests.
 * A record of it is one line: queue, lease, request id, position, reply in hexadecimal.
 */
public final class StoredTransaction {
    private StoredTransaction() {}

    /**
     * Commits the transaction, prints its record, and exits without closing the session.
     *
     * @param arguments address of a node, certificate file, label of a queue, lease of one of its items
     */
    public static void main(String[] arguments) throws IOException {
        FtqClient client = FtqClient.connect(ClientOptions.of(NodeAddress.parseList(arguments[0]))
                .withIdentity(Tls.ofClient(Path.of(arguments[1]))));
        Answer answer = client.submit(command(arguments[2], arguments[3])).join();
        System.out.println(record(arguments[2], arguments[3], answer));
        Runtime.getRuntime().halt(0);
    }

    /** Sends the transaction of a record again under its request id, blocks, and returns the record of this answer. */
    public static String askAgain(FtqClient client, String record) {
        List<String> fields = List.of(record.split(" ", -1));
        Answer answer = client.ask(RequestId.parse(fields.get(2)), command(fields.get(0), fields.get(1)))
                .join();
        return record(fields.get(0), fields.get(1), answer);
    }

    private static QueueCommand command(String label, String lease) {
        QueueRef queue = QueueRef.of(Label.of(label));
        return new QueueCommand.Transaction(List.of(
                new QueueCommand.Acknowledge(Lease.parse(lease)),
                new QueueCommand.Push(queue, List.of(Item.of("result"))),
                new QueueCommand.Take(List.of(queue), 1, Lease.MAX_MILLIS)));
    }

    private static String record(String label, String lease, Answer answer) {
        if (!(answer.outcome() instanceof Outcome.Applied applied)) {
            throw new IllegalStateException("the transaction was not applied: " + answer.outcome());
        }
        return String.join(
                " ",
                label,
                lease,
                answer.request().orElseThrow().toString(),
                applied.position().toString(),
                HexFormat.of().formatHex(applied.reply()));
    }
}
