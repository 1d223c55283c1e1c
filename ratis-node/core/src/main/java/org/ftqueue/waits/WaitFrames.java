package org.ftqueue.waits;

import java.util.function.Consumer;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.report.LocalView;

/** Answers the frames about waits of a client that is in the node's process. Confined to that client's thread. */
public final class WaitFrames {
    private final ItemAwaits awaits;

    /** Creates them for a client that may see this of the node's state. */
    public WaitFrames(LocalView local) {
        this.awaits = new ItemAwaits(local);
    }

    /** Handles a frame, or returns false if it is not about a wait. {@code replies} is called on any thread. */
    public boolean handle(ClientFrame frame, Consumer<NodeFrame> replies) {
        if (frame instanceof ClientFrame.Await await) {
            awaits.start(await, ticket -> replies.accept(new NodeFrame.Ready(await.correlation(), ticket)))
                    .ifPresent(refusal -> replies.accept(new NodeFrame.Answer(await.correlation(), refusal)));
        } else if (frame instanceof ClientFrame.AwaitEnd await) {
            awaits.start(await, () -> replies.accept(new NodeFrame.Ready(await.correlation(), 0)))
                    .ifPresent(refusal -> replies.accept(new NodeFrame.Answer(await.correlation(), refusal)));
        } else if (frame instanceof ClientFrame.CheckAwait check) {
            replies.accept(new NodeFrame.Answer(
                    check.correlation(), awaits.check(check.correlation()).answer()));
        } else if (frame instanceof ClientFrame.CancelAwait cancel) {
            awaits.cancel(cancel.correlation());
        } else {
            return false;
        }
        return true;
    }

    /** Ends all waits. */
    public void cancelAll() {
        awaits.cancelAll();
    }
}
