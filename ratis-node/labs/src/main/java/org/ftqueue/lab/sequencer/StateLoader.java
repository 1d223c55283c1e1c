package org.ftqueue.lab.sequencer;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Takes over the state of another member beside the member's thread, which goes on meanwhile. */
final class StateLoader {
    private final OrderedFrames content;
    private final Executor background;
    private final Executor memberThread;

    StateLoader(OrderedFrames content, Executor background, Executor memberThread) {
        this.content = content;
        this.background = background;
        this.memberThread = memberThread;
    }

    /** Calls back on the member's thread: when the state is there, or with what is wrong with it. */
    void load(List<byte[]> state, Runnable loaded, Consumer<String> failed) {
        background.execute(() -> {
            try {
                content.restore(state);
                memberThread.execute(loaded);
            } catch (IOException e) {
                memberThread.execute(
                        () -> failed.accept("the state that it was sent cannot be read: " + e.getMessage()));
            }
        });
    }
}
