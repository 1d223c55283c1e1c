package org.ftqueue.edge;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.report.LocalView;
import org.ftqueue.tls.AccessKey;

/**
 * Says who holds which access key, and when one that is in use ends. Thread-safe.
 *
 * <p>A node may not have heard yet of a key that was just made. So before it refuses one, it has a read ordered and waits until it
 * has applied everything before that. Strangers decide how often that happens: there is one such read at a time, for all who wait.
 */
public final class KeyCheck {
    private static final long LOOK_MILLIS = 20;
    private static final int MOST_LOOKS = 500;
    private static final long HELD_MILLIS = 1_000;
    private static final byte[] SHOW = AccessCodec.encode(new AccessCommand.Query.Show());

    private final LocalView local;
    private final RequestRouter router;
    private final Origin self;

    /** Keys in use. */
    private final Set<Held> held = ConcurrentHashMap.newKeySet();

    /** Guarded by this, as the next two. */
    private List<Question> questions = new ArrayList<>();

    private boolean asking;
    private boolean looking;

    private record Question(AccessKey key, CompletableFuture<Identity> answer) {}

    /** Equal to itself only. */
    private static final class Held {
        private final LocalView holder;
        private final Consumer<String> ended;

        Held(LocalView holder, Consumer<String> ended) {
            this.holder = holder;
            this.ended = ended;
        }
    }

    public KeyCheck(NodeDirectory node, RequestRouter router) {
        this.local = node.local();
        this.router = router;
        this.self = new Origin(Identity.node(node.self().value()), "");
    }

    /**
     * Who holds the key that a caller has shown. Completes on any thread, in seconds, and exceptionally with {@link RejectedException}:
     * for good if the reason is {@link Reason#ACCESS_DENIED}, or because nobody can tell now.
     */
    public CompletableFuture<Identity> holder(String text, Caller caller) {
        AccessKey key;
        try {
            key = AccessKey.parse(text);
        } catch (IllegalArgumentException noKey) {
            return denied(noKey.getMessage());
        }
        if (caller.equals(Caller.PLAIN)) {
            return denied("access keys are accepted over TLS only; others may have read this one, so revoke it:"
                    + " ftq access revoke-key " + key.id());
        }
        CompletableFuture<Identity> answer = new CompletableFuture<>();
        try {
            answer.complete(local.holder(key.id(), key.hash()));
        } catch (RejectedException asFarAsIsKnownHere) {
            boolean first;
            synchronized (this) {
                questions.add(new Question(key, answer));
                first = !asking;
                asking = true;
            }
            if (first) {
                ask();
            }
        }
        return answer;
    }

    private static CompletableFuture<Identity> denied(String why) {
        return CompletableFuture.failedFuture(new RejectedException(Reason.ACCESS_DENIED, why));
    }

    /** Has something ordered, behind which this node knows all keys that there are now. */
    private void ask() {
        List<Question> asked;
        synchronized (this) {
            asked = questions;
            questions = new ArrayList<>();
            asking = !asked.isEmpty();
        }
        if (!asked.isEmpty()) {
            router.route(
                    Envelope.read(Machine.ACCESS, SHOW),
                    self,
                    outcome -> router.timer().execute(() -> answered(outcome, asked)));
        }
    }

    private void answered(Outcome outcome, List<Question> asked) {
        if (outcome instanceof Outcome.Applied applied) {
            lookBehind(applied.position().index(), asked, MOST_LOOKS);
        } else {
            refuse(asked, outcome);
        }
    }

    private void lookBehind(long index, List<Question> asked, int looks) {
        if (appliedIndex() >= index) {
            for (Question question : asked) {
                try {
                    question.answer.complete(local.holder(question.key.id(), question.key.hash()));
                } catch (RejectedException refusal) {
                    question.answer.completeExceptionally(refusal);
                }
            }
            router.timer().schedule(LOOK_MILLIS, this::ask);
        } else if (looks > 0) {
            router.timer().schedule(LOOK_MILLIS, () -> lookBehind(index, asked, looks - 1));
        } else {
            refuse(asked, Outcome.rejected(Reason.BUSY, "this node is behind the others; ask another one"));
        }
    }

    private long appliedIndex() {
        return local.staleRead(Machine.ACCESS, SHOW) instanceof Outcome.Applied applied
                ? applied.position().index()
                : -1;
    }

    private void refuse(List<Question> asked, Outcome outcome) {
        boolean definite =
                outcome instanceof Outcome.Rejected refusal && !refusal.reason().passing();
        String why = outcome instanceof Outcome.Rejected refusal ? refusal.hint() : outcome.toString();
        asked.forEach(question -> question.answer.completeExceptionally(new RejectedException(
                definite ? Reason.ACCESS_DENIED : Reason.BUSY, "this access key cannot be verified: " + why)));
        router.timer().schedule(LOOK_MILLIS, this::ask);
    }

    /** Notes that somebody was not let in, if that is for good. */
    public void refused(Origin caller, RejectedException why) {
        router.refusedIfDenied(caller, "connection", Outcome.rejected(why.reason(), why.getMessage()));
    }

    /**
     * Watches a key that is in use.
     *
     * @param ended called once, on any thread, with one line that says why the key is not good any more
     * @return forgets it
     */
    public Runnable hold(Identity holder, Consumer<String> ended) {
        Held one = new Held(local.forCaller(holder), ended);
        held.add(one);
        lookLater();
        return () -> held.remove(one);
    }

    private void lookLater() {
        synchronized (this) {
            if (looking || held.isEmpty()) {
                return;
            }
            looking = true;
        }
        router.timer().schedule(HELD_MILLIS, this::look);
    }

    private void look() {
        for (Held one : held) {
            if (one.holder.keyRefusal() instanceof Outcome.Rejected refusal && held.remove(one)) {
                one.ended.accept(refusal.hint());
            }
        }
        synchronized (this) {
            looking = false;
        }
        lookLater();
    }
}
