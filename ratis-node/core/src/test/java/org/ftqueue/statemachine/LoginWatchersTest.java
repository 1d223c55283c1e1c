package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ChatCommand.Acknowledge;
import org.ftqueue.api.ChatCommand.DeleteAccount;
import org.ftqueue.api.ChatCommand.LogIn;
import org.ftqueue.api.ChatCommand.LogOut;
import org.ftqueue.api.ChatCommand.Query;
import org.ftqueue.api.ChatCommand.Renew;
import org.ftqueue.api.ChatCommand.Send;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.report.LocalView;
import org.junit.jupiter.api.Test;

/** What a node tells those who watch a login, from what it has applied itself. */
class LoginWatchersTest extends ChatReplica {
    private final List<String> told = new ArrayList<>();
    private final LoginId anna = logIn(1);
    private final LoginId bert = logIn(2);

    private LocalView.Watch watch(LoginId login, String name) {
        return replica.watchLogin(login, new LocalView.LoginListener() {
            @Override
            public void mailArrived() {
                told.add(name + " mail");
            }

            @Override
            public void loginEnded(Reason why) {
                told.add(name + " " + why);
            }
        });
    }

    private Send send(String to) {
        return new Send(anna, UserName.parse(to).key(), "x");
    }

    @Test
    void manyMessagesOfOneEntryAreOneCall() {
        watch(bert, "bert");
        watch(anna, "anna");
        apply(send("bert"), send("bert"), send("bert"));
        assertThat(told).containsExactly("bert mail");
        apply(send("bert"));
        assertThat(told).containsExactly("bert mail", "bert mail");
    }

    @Test
    void whoeverIsToldCanReadIt() {
        List<InboxPage> pages = new ArrayList<>();
        replica.watchLogin(bert, new LocalView.LoginListener() {
            @Override
            public void mailArrived() {
                byte[] query = ChatCodec.encode(new Query.Inbox(bert, 0, 10));
                Outcome.Applied read = (Outcome.Applied) replica.staleRead(Machine.CHAT, query);
                pages.add(ChatCodec.decodeInboxPage(read.reply()));
            }

            @Override
            public void loginEnded(Reason why) {
                pages.clear();
            }
        });
        apply(send("bert"), send("bert"));
        assertThat(pages).hasSize(1);
        assertThat(pages.get(0).messages()).hasSize(2);
    }

    @Test
    void whoComesToMailThatWaitsIsToldAtOnce() {
        apply(send("bert"));
        watch(bert, "bert");
        watch(anna, "anna");
        assertThat(told).containsExactly("bert mail");
    }

    @Test
    void theEndOfALoginIsTheLastThatIsToldOfIt() {
        watch(bert, "bert");
        watch(anna, "anna");
        logIn(2);
        assertThat(told).containsExactly("bert FENCED");
        apply(send("bert"), new LogOut(anna));
        assertThat(told).containsExactly("bert FENCED", "anna NOT_LOGGED_IN");
        apply(send("bert"));
        assertThat(told).hasSize(2);
    }

    @Test
    void mailAndTheEndInOneEntryAreTheEnd() {
        watch(bert, "bert");
        apply(send("bert"), new DeleteAccount(bert, true));
        assertThat(told).containsExactly("bert NO_SUCH_ACCOUNT");
    }

    @Test
    void aLeaseThatRunsOutIsTold() {
        watch(bert, "bert");
        watch(anna, "anna");
        seconds(20);
        apply(new Renew(anna));
        seconds(11);
        assertThat(told).containsExactly("bert NOT_LOGGED_IN");
        assertThat(replica.needsTime()).isTrue();
    }

    @Test
    void timeGoesOnWhileSomebodyIsLoggedIn() {
        deliver(Envelope.close(SESSION));
        assertThat(replica.needsTime()).isTrue();
        seconds(31);
        assertThat(replica.needsTime()).isFalse();
    }

    @Test
    void aNodeThatHasNotAppliedTheLoginWaitsForIt() {
        LoginId next = new LoginId(2, new Position(index() + 2, 0), 7);
        LocalView.Watch cancelled = watch(next, "cancelled");
        watch(next, "bert");
        cancelled.cancel();
        apply(send("bert"));
        assertThat(told).isEmpty();
        assertThat(logIn(2)).isEqualTo(next);
        assertThat(told).containsExactly("bert mail");
        LoginId never = new LoginId(2, new Position(index() + 1, 0), 8);
        watch(never, "nobody");
        deliver();
        assertThat(told).containsExactly("bert mail", "nobody NOT_LOGGED_IN");
    }

    /** Whoever names logins of the far future must not make every entry slower. */
    @Test
    void anEntryDoesNotPayForLoginsThatNeverCome() {
        for (int i = 0; i < 50_000; i++) {
            watch(new LoginId(2, new Position(Long.MAX_VALUE - i % 3, 0), i), "nobody");
        }
        deliver();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long self = Thread.currentThread().getId();
        long before = threads.getThreadAllocatedBytes(self);
        deliver();
        assertThat(threads.getThreadAllocatedBytes(self) - before).isLessThan(100_000);
    }

    @Test
    void aLoginThatHasEndedIsToldAtOnce() {
        logIn(2);
        watch(bert, "bert");
        assertThat(told).containsExactly("bert FENCED");
    }

    @Test
    void oneLoginMayBeWatchedTwiceAndEachWatchEndsByItself() {
        LocalView.Watch first = watch(bert, "first");
        watch(bert, "second");
        apply(send("bert"));
        first.cancel();
        first.cancel();
        apply(send("bert"));
        assertThat(told).containsExactly("first mail", "second mail", "second mail");
    }

    @Test
    void whoeverIsToldMayCancelTheOthers() {
        List<LocalView.Watch> watches = new ArrayList<>();
        LocalView.LoginListener listener = new LocalView.LoginListener() {
            @Override
            public void mailArrived() {
                told.add("mail");
                watches.forEach(LocalView.Watch::cancel);
            }

            @Override
            public void loginEnded(Reason why) {
                told.add(why.toString());
                watches.forEach(LocalView.Watch::cancel);
            }
        };
        watches.add(replica.watchLogin(anna, listener));
        watches.add(replica.watchLogin(anna, listener));
        watches.add(replica.watchLogin(bert, listener));
        apply(send("anna"), send("bert"));
        assertThat(told).containsExactly("mail");
        watches.clear();
        told.clear();
        LoginId again = logIn(1);
        apply(new Acknowledge(again, 1));
        watches.add(watch(again, "one"));
        watches.add(replica.watchLogin(again, listener));
        watches.add(replica.watchLogin(again, listener));
        logIn(1);
        assertThat(told).containsExactly("one FENCED", "FENCED");
    }

    @Test
    void aSnapshotFromTheLeaderTellsWhatHappenedMeanwhile() throws Exception {
        byte[] before = snapshot();
        apply(send("bert"));
        logIn(1);
        byte[] after = snapshot();
        restore(before);
        watch(anna, "anna");
        watch(bert, "bert");
        assertThat(told).isEmpty();
        restore(after);
        assertThat(told).containsExactlyInAnyOrder("bert mail", "anna FENCED");
    }

    @Test
    void aRequestThatIsRepeatedLogsInOnce() {
        Envelope logIn = next(new LogIn(2, 9, Optional.empty()));
        deliver(logIn);
        LoginId login = new LoginId(2, new Position(index(), 0), 9);
        watch(login, "bert");
        deliver(logIn);
        assertThat(told).isEmpty();
        apply(new Send(login, UserName.parse("bert").key(), "x"));
        assertThat(told).containsExactly("bert mail");
    }
}
