package org.ftqueue.outbox;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RelayAccess;

/**
 * Keeps the relays of a second cluster away from a database. A relay needs the checkpoint's queue, and creates it only if its own cluster
 * has chosen the label, or has a grant on exactly that label. A label shows who chose it: its last 6 digits are a hash of the first 10 and
 * of the cluster's set id. The test kit may relay any database, and owns none. Methods that take a client block.
 */
final class Ownership {
    static final String RIGHTS = "read,push,take,declare";

    private static final String PREFIX = "ftq.outbox.";
    private static final int RANDOM_DIGITS = 10;
    private static final int HASH_DIGITS = 6;

    /** In place of a set id; that of a cluster is positive. */
    private static final long TEST_KIT = 0;

    /** The database does not belong to the relay's cluster. */
    static final class OtherCluster extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private OtherCluster(String remedy) {
            super(
                    "the outbox of this database belongs to another cluster, so this relay moves no rows; check the addresses of database"
                            + " and cluster. If no other cluster uses the database any more, run: " + remedy);
        }
    }

    private Ownership() {}

    /** Returns a label that no cluster has chosen. */
    static Label newLabel() {
        return Label.of(PREFIX + HexFormat.of().toHexDigits(Randomness.system().bits64()));
    }

    /** Returns a label that this client's cluster has chosen. */
    static Label newLabel(FtqClient client) {
        return signed(newLabel(), rules(client).isPresent() ? setId(client) : TEST_KIT);
    }

    /** Returns whether this client has a real cluster, and the label is that of a test kit. */
    static boolean isLeftByTestKit(FtqClient client, Label label) {
        return isChosenBy(label, TEST_KIT) && rules(client).isPresent();
    }

    /** Checks that a relay may create the missing queue with this label; throws {@link OtherCluster} otherwise. */
    static void require(FtqClient client, Label label) {
        AccessRules rules = rules(client).orElse(null);
        if (rules == null
                || rules.grants().stream().anyMatch(grant -> grant.pattern().equals(label.toString()))
                || isChosenBy(label, setId(client))) {
            return;
        }
        // Only an admin sees the grants of others, and an admin needs no grant on the queue.
        List<String> names =
                rules.grants().stream().map(AccessGrant::name).distinct().toList();
        throw new OtherCluster(
                rules.enabled() && names.size() == 1
                        ? "ftq access grant " + ShellWord.operands(names.get(0), RIGHTS, label)
                        : "ftq queue create " + ShellWord.operands(label));
    }

    private static boolean isChosenBy(Label label, long setId) {
        return label.toString().length() > PREFIX.length() + RANDOM_DIGITS && label.equals(signed(label, setId));
    }

    private static Label signed(Label label, long setId) {
        String start = label.toString().substring(0, PREFIX.length() + RANDOM_DIGITS);
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest((start + " " + setId).getBytes(US_ASCII));
            return Label.of(start + HexFormat.of().formatHex(hash, 0, HASH_DIGITS / 2));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Gives the cluster an id if it has none. The client's cached id can be that of a cluster that was destroyed since. */
    private static long setId(FtqClient client) {
        JobStates cluster = RelayAccess.statesOf(client);
        long setId;
        while ((setId = cluster.sent(List.of()).setId()) == 0) {
            cluster.execute(new SendOnce(1 + (Randomness.system().bits64() >>> 2), 0, false));
        }
        return setId;
    }

    /** Returns empty for the test kit, which has only queues. */
    private static Optional<AccessRules> rules(FtqClient client) {
        Outcome outcome = client.read(new AccessCommand.Query.Show()).join().outcome();
        if (outcome instanceof Outcome.Applied applied) {
            return Optional.of(AccessCodec.decodeRules(applied.reply()));
        }
        // A read has no unknown outcome.
        Outcome.Rejected refusal = (Outcome.Rejected) outcome;
        if (refusal.reason() == Reason.NO_LEADER) {
            throw new UnavailableException(refusal.hint());
        } else if (refusal.reason() != Reason.MALFORMED || !refusal.hint().startsWith("the test kit")) {
            // A sequencer group also says MALFORMED. It has no disk, so it must take no rows.
            throw new RejectedException(refusal);
        }
        return Optional.empty();
    }
}
