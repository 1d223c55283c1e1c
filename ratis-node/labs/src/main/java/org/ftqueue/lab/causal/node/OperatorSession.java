package org.ftqueue.lab.causal.node;

import org.ftqueue.internal.wire.WireException;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** Somebody who wants to know how this data centre stands, or changes its links. */
final class OperatorSession implements Visitor {
    private final DataCentre self;
    private final IncomingConnection connection;

    OperatorSession(DataCentre self, IncomingConnection connection) {
        this.self = self;
        this.connection = connection;
    }

    @Override
    public void said(ToDataCentre frame) {
        if (frame instanceof ToDataCentre.ChangeLink change) {
            try {
                self.change(change.to(), change.change());
            } catch (IllegalArgumentException noSuchLink) {
                answer(new FromDataCentre.Answered(new Answer.Refused(noSuchLink.getMessage())));
                return;
            }
        } else if (!(frame instanceof ToDataCentre.AskStatus)) {
            throw new WireException(
                    "an operator must not send " + frame.getClass().getSimpleName());
        }
        answer(new FromDataCentre.Status(self.status()));
    }

    /** What a status says was received or applied is on disk and in the record when the operator reads it. */
    private void answer(FromDataCentre answer) {
        self.afterForce(() -> {
            connection.send(answer);
            // Answers that are not read hold questions back.
            connection.read(!connection.congested());
        });
    }

    @Override
    public void relieved() {
        connection.read(true);
    }

    @Override
    public void gone() {
        // It has left nothing behind.
    }
}
