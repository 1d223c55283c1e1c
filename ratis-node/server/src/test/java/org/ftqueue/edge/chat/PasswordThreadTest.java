package org.ftqueue.edge.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.PasswordHashing;
import org.ftqueue.internal.env.Randomness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The bounded thread on which a node hashes the passwords that come as text. */
@Timeout(Waits.TEST_SECONDS)
class PasswordThreadTest {
    private static final PasswordRecipe CHEAP = new PasswordRecipe(1, new byte[16]);

    private final SlowSalts salts = new SlowSalts();
    private final PasswordHashing hashing = new PasswordHashing(Randomness.seeded(1), 1_000);

    @Test
    void hashesElsewhereAndForgetsTheText() throws Exception {
        char[] password = "secret".toCharArray();
        try (PasswordThread thread = new PasswordThread(hashing)) {
            byte[] hash = thread.hash(CHEAP, password).get(Waits.SECONDS, TimeUnit.SECONDS);
            assertThat(hash).isEqualTo(PasswordHashing.hash(CHEAP, "secret".toCharArray()));
        }
        assertThat(password).containsOnly('\0');
    }

    @Test
    void whoComesWhenTooManyWaitIsTurnedAwayAndAfterTheEndEverybody() throws Exception {
        PasswordThread thread = new PasswordThread(new PasswordHashing(salts));
        thread.create("holds the thread".toCharArray());
        salts.asked.get();
        List<CompletableFuture<byte[]>> waiting = new ArrayList<>();
        for (int i = 0; i < PasswordThread.MAX_WAITING; i++) {
            waiting.add(thread.hash(CHEAP, "x".toCharArray()));
        }
        assertRejected(Reason.BUSY, thread.hash(CHEAP, "one too many".toCharArray()));
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        thread.close();
        waiting.forEach(each -> assertRejected(Reason.STOPPING, each));
        assertRejected(Reason.STOPPING, thread.hash(CHEAP, "late".toCharArray()));
        salts.let();
    }

    @Test
    void whoeverGoesAwayMakesRoomAndIsNotHashed() throws Exception {
        try (PasswordThread thread = new PasswordThread(new PasswordHashing(salts))) {
            CompletableFuture<StoredPassword> first = thread.create("holds the thread".toCharArray());
            salts.asked.get();
            char[] password = "goes away".toCharArray();
            CompletableFuture<byte[]> gone = thread.hash(CHEAP, password);
            List<CompletableFuture<byte[]>> waiting = new ArrayList<>();
            for (int i = 1; i < PasswordThread.MAX_WAITING; i++) {
                waiting.add(thread.hash(CHEAP, "x".toCharArray()));
            }
            gone.cancel(false);
            assertThat(password).containsOnly('\0');
            waiting.add(thread.hash(CHEAP, "in its place".toCharArray()));
            // What is under way is not given up, but nobody gets it.
            first.cancel(false);
            salts.let();
            CompletableFuture.allOf(waiting.toArray(CompletableFuture[]::new)).join();
            assertThat(first).isCancelled();
        }
    }

    @Test
    void whatIsNoPasswordIsSaidWithoutRepeatingIt() {
        try (PasswordThread thread = new PasswordThread(hashing)) {
            assertThatThrownBy(() -> thread.hash(CHEAP, new char[0]).join())
                    .hasCauseInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("1 to 1024 bytes");
        }
    }

    private static void assertRejected(Reason reason, CompletableFuture<byte[]> future) {
        assertThat(future).isCompletedExceptionally();
        assertThatThrownBy(future::join)
                .hasCauseInstanceOf(RejectedException.class)
                .extracting(failure -> ((RejectedException) failure.getCause()).reason())
                .isEqualTo(reason);
    }
}
