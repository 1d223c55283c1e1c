package org.ftqueue.statemachine.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.ftqueue.Tier;
import org.ftqueue.api.ChatCommand.Query;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Position;
import org.ftqueue.statemachine.machine.ItemLog;
import org.junit.jupiter.api.Test;

class InboxTest {
    private static final LoginId LOGIN = new LoginId(1, new Position(1, 0), 1);

    private static byte[] message(String text) {
        return new Message(1, 0, "anna", text).encode();
    }

    private static InboxPage page(Inbox inbox, long after, int rows) {
        return inbox.page(new Query.Inbox(LOGIN, after, rows), 0, id -> true);
    }

    private static List<Long> ids(InboxPage page) {
        return page.messages().stream().map(InboxPage.Message::id).toList();
    }

    /** Clever pages against dumb ones, in the live inbox and in those that were copied from on the way. */
    @Test
    void everyPageHasWhatComesAfterItsIdHoweverMuchWasAcknowledged() {
        long seed = Tier.seed();
        Random random = new Random(seed);
        for (int run = 0; run < 100; run++) {
            Inbox inbox = new Inbox(1 + random.nextInt(3 * Inbox.MARK_EVERY));
            TreeMap<Long, String> model = new TreeMap<>();
            for (int step = 0; step < 50; step++) {
                for (int more = random.nextInt(Inbox.MARK_EVERY); more > 0; more--) {
                    String text = "x".repeat(1 + random.nextInt(100));
                    model.put(inbox.add(message(text)), text);
                }
                if (random.nextInt(3) == 0) {
                    long through = inbox.nextId() - random.nextInt(4 * Inbox.MARK_EVERY);
                    inbox.acknowledge(through);
                    model.headMap(through, true).clear();
                }
                Inbox frozen = inbox;
                inbox = inbox.copy();
                long after = Math.max(0, frozen.nextId() - random.nextInt(6 * Inbox.MARK_EVERY));
                InboxPage page = page(frozen, after, 1 + random.nextInt(50));
                assertThat(page.held()).as("seed %d", seed).isEqualTo(model.size());
                List<Long> expected = model.tailMap(after, false).keySet().stream()
                        .limit(page.messages().size())
                        .toList();
                assertThat(ids(page)).as("seed %d", seed).isEqualTo(expected);
                assertThat(page.messages())
                        .as("seed %d", seed)
                        .allMatch(message -> message.text().equals(model.get(message.id())));
                assertThat(page.more())
                        .as("seed %d", seed)
                        .isEqualTo(model.tailMap(after, false).size() > expected.size());
            }
        }
    }

    /** What waits and is not acknowledged is not walked through for each message that comes. */
    @Test
    void aPageAtTheEndOfALongInboxDoesNotLookAtItsBeginning() throws ReflectiveOperationException {
        Inbox inbox = new Inbox();
        for (int i = 0; i < 10_000; i++) {
            inbox.add(message("text"));
        }
        forgetBeginning(inbox);
        assertThat(ids(page(inbox, 9_998, 10))).containsExactly(9_999L, 10_000L);
    }

    @Test
    void whatWasAcknowledgedIsHeldByNothing() {
        Inbox inbox = new Inbox();
        for (int i = 0; i < 10 * Inbox.MARK_EVERY; i++) {
            inbox.add(message("text"));
        }
        assertThat(inbox.marks()).isEqualTo(10);
        inbox.acknowledge(9L * Inbox.MARK_EVERY);
        assertThat(inbox.marks()).isEqualTo(1);
        inbox.acknowledge(Long.MAX_VALUE);
        assertThat(inbox.marks()).isZero();
    }

    private static void forgetBeginning(Inbox inbox) throws ReflectiveOperationException {
        Field messages = Inbox.class.getDeclaredField("messages");
        messages.setAccessible(true);
        Field head = ItemLog.class.getDeclaredField("head");
        head.setAccessible(true);
        head.set(messages.get(inbox), null);
    }
}
