package org.ftqueue.lab.causal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.DataCentreStatus;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** Asks one data centre how it stands, or changes a link that leads away from it, on a connection of its own. */
public final class CausalOperator {

    private CausalOperator() {}

    /** {@link UnavailableException} if it does not say so in time. */
    public static CompletableFuture<DataCentreStatus> status(NodeAddress dataCentre, Duration timeout) {
        return ask(dataCentre, new ToDataCentre.AskStatus(), timeout);
    }

    /**
     * Changes the link from this data centre to another until its process ends; gives how the data centre stands then.
     * {@link RefusedException} if there is no such link, {@link UnavailableException} if the data centre does not answer
     * in time.
     */
    public static CompletableFuture<DataCentreStatus> change(
            NodeAddress dataCentre, int to, LinkChange change, Duration timeout) {
        return ask(dataCentre, new ToDataCentre.ChangeLink(to, change), timeout);
    }

    private static CompletableFuture<DataCentreStatus> ask(
            NodeAddress dataCentre, ToDataCentre question, Duration timeout) {
        Asking asking = new Asking(question);
        EventThread thread = ClientThread.get();
        thread.execute(() -> {
            asking.link =
                    HomeLink.connect(thread, dataCentre, new ToDataCentre.OperatorHello(CausalCodec.VERSION), asking);
            EventThread.Timer timer = thread.schedule(
                    timeout.toMillis(),
                    () -> asking.fail(
                            new UnavailableException(dataCentre + " did not answer in " + timeout.toMillis() + " ms")));
            asking.result.whenComplete((status, failure) -> timer.cancel());
        });
        return asking.result;
    }

    private static final class Asking implements HomeLink.Listener {
        private final ToDataCentre question;
        private final CompletableFuture<DataCentreStatus> result = new CompletableFuture<>();
        private HomeLink link;

        Asking(ToDataCentre question) {
            this.question = question;
        }

        @Override
        public void frame(FromDataCentre frame) {
            if (frame instanceof FromDataCentre.Welcome) {
                link.send(question);
            } else if (frame instanceof FromDataCentre.Status status) {
                link.close();
                result.complete(status.status());
            } else if (frame instanceof FromDataCentre.Answered answered
                    && answered.answer() instanceof Answer.Refused refused) {
                fail(new RefusedException(refused.why()));
            }
        }

        @Override
        public void down(String why, boolean refused) {
            fail(new UnavailableException(why));
        }

        private void fail(RuntimeException failure) {
            link.close();
            result.completeExceptionally(failure);
        }
    }
}
