package org.ftqueue.lab.causal.node;

import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.ReplicaEvent;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.record.Recorded;
import org.ftqueue.lab.causal.record.RunRecord;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** What happened, for people in the log and for programs in the record. Times are Lamport times. One thread. */
final class EventRecorder {
    private final CausalLog log;
    private final RunRecord record;

    EventRecorder(CausalLog log, RunRecord record) {
        this.log = log;
        this.record = record;
    }

    void happened(long time, ReplicaEvent event) {
        log.event(time, event.text());
        if (event instanceof ReplicaEvent.ReceivedFromServer received) {
            record.receivedFromServer(time, received.write());
        } else if (event instanceof ReplicaEvent.ReceivedFromClient received) {
            received(time, received.client(), received.write());
        } else if (event instanceof ReplicaEvent.Made made) {
            received(time, made.client(), made.write());
        } else if (event instanceof ReplicaEvent.Stalled stalled) {
            record.stalled(time, stalled.write(), stalled.needs());
        } else if (event instanceof ReplicaEvent.Released released) {
            record.released(time, released.write(), released.stalledNanos());
        } else if (event instanceof ReplicaEvent.Shown shown) {
            record.applied(time, shown.write(), shown.wins());
        }
    }

    private void received(long time, String client, Write write) {
        String session = write.request().session().toString();
        record.receivedFromClient(time, new Recorded.Session(client, session), write);
    }

    void answered(long time, Recorded.Session session, ToDataCentre asked, Answer answer) {
        if (answer instanceof Answer.Written written && asked instanceof ToDataCentre.Put put) {
            record.put(time, session, put.id().number(), written.write());
        } else if (answer instanceof Answer.Value value) {
            record.get(time, session, value.write().key(), value.write());
        } else if (answer instanceof Answer.Absent absent) {
            record.get(time, session, absent.key(), null);
        } else if (answer instanceof Answer.Board board) {
            record.board(
                    time,
                    session,
                    board.values().stream().map(Answer.Value::write).toList());
        }
    }
}
