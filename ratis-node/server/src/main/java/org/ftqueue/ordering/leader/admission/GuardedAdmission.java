package org.ftqueue.ordering.leader.admission;

import org.ftqueue.api.Envelope;
import org.ftqueue.ordering.BugGuard;

/** Refuses a request whose admission throws. A halt would not help, since the client would send the request to the next leader. */
public record GuardedAdmission(EntryAdmission admission, BugGuard bugs) implements EntryAdmission {
    /** Returns admissions that otherwise decide as those of {@code source} do. */
    public static EntryAdmission.Source of(EntryAdmission.Source source, BugGuard bugs) {
        return () -> new GuardedAdmission(source.begin(), bugs);
    }

    @Override
    public Decision decide(Envelope envelope) {
        try {
            return admission.decide(envelope);
        } catch (RuntimeException bug) {
            return new Refuse(bugs.failedAdmission(bug));
        }
    }

    @Override
    public void release() {
        admission.release();
    }
}
