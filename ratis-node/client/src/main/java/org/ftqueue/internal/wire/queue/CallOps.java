package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.NINTH;
import static org.ftqueue.internal.wire.QueueFields.lease;

import org.ftqueue.api.CallDigest;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The operations with which a job remembers and forgets its calls. Thread-safe. */
public final class CallOps {
    static final Rows ROWS = new Rows();

    public static final Op<RememberedPush, PushedCall> PUSH_REMEMBERED = ROWS.add(new Op<>(
            new Op.Id(0x5d, "push", " that its job remembers", NINTH),
            RememberedPush.class,
            (out, push) -> PushTable.write(RememberedCalls.digest(lease(out, push.lease()), push.call()), push.push()),
            (in, level) -> new RememberedPush(lease(in), digest(in), PushTable.read(in, level)),
            CallOps::decodeReply,
            push -> PushTable.growth(push.push()).plusBytes(RememberedCalls.MOST_BYTES_OF_A_CALL),
            (push, payload) -> PushTable.text(push.push(), payload) + ", remembered under " + push.lease()
                    + (payload ? " as " + push.call() : "")));

    public static final Op<GiveBack, GivenBack> GIVE_BACK_FORGETTING = ROWS.command(
            new Op.Id(0x5e, "give-back", " that forgets the job's calls", NINTH),
            GiveBack.class,
            ItemRows::write,
            in -> forgetting(ItemRows.readGiveBack(in)),
            ItemCodec::decodeGivenBack,
            ItemRows::growth,
            (back, payload) -> "and forget " + ItemRows.text(back, payload));

    private CallOps() {}

    /** Returns the reply of {@link #PUSH_REMEMBERED}; {@code pushed} is that of {@link PushOps#PUSH_FOR_IDS}. */
    public static byte[] reply(boolean skipped, boolean remembered, byte[] pushed) {
        return new WireWriter(2 + pushed.length)
                .flag(skipped)
                .flag(remembered)
                .raw(pushed)
                .toByteArray();
    }

    private static PushedCall decodeReply(byte[] reply) {
        WireReader in = new WireReader(reply);
        boolean skipped = in.flag("skipped");
        boolean remembered = in.flag("remembered");
        return new PushedCall(ItemCodec.decodePushed(in.rest()), skipped, remembered);
    }

    private static CallDigest digest(WireReader in) {
        return new CallDigest(in.i64("digest"), in.i64("digest"));
    }

    private static GiveBack forgetting(GiveBack back) {
        return new GiveBack(back.lease(), back.how(), back.delayMillis(), back.reason(), true);
    }
}
