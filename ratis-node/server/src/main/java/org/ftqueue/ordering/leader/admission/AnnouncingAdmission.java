package org.ftqueue.ordering.leader.admission;

import java.util.function.Consumer;
import org.ftqueue.api.Envelope;

/** Announces the first admitted requests of an entry while it is filled, so that held takes can follow their pushes into it. */
public final class AnnouncingAdmission implements EntryAdmission {
    /** An entry with more is that of a busy leader, which should not decode requests twice. */
    private static final int MOST_REQUESTS = 16;

    private final EntryAdmission admission;
    private final Consumer<Envelope> listener;
    private int announced;

    private AnnouncingAdmission(EntryAdmission admission, Consumer<Envelope> listener) {
        this.admission = admission;
        this.listener = listener;
    }

    /** Returns admissions that decide as those of {@code source} do. The listener runs on the thread that fills entries. */
    public static Source of(Source source, Consumer<Envelope> listener) {
        return () -> new AnnouncingAdmission(source.begin(), listener);
    }

    @Override
    public Decision decide(Envelope envelope) {
        Decision decision = admission.decide(envelope);
        if (announced < MOST_REQUESTS && decision instanceof Admit admit) {
            announced++;
            listener.accept(admit.envelope());
        }
        return decision;
    }

    @Override
    public void release() {
        admission.release();
    }
}
