package org.ftqueue.lab.causal.node;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.record.Recorded;
import org.ftqueue.lab.causal.wire.AnswerCodec;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/**
 * A client at its home. One request at a time: the next is looked at when this one is answered and the client takes the
 * answer; until then the client is read no further, so that it can make nothing grow here.
 */
final class ClientSession implements Visitor {
    private static final int PART_BYTES = 1 << 18;
    /** The most that a value needs beside its text, and for each dependency. */
    private static final int KEY_BYTES = 320;

    private static final int BYTES_PER_CHARACTER = 3;

    private final DataCentre self;
    private final IncomingConnection connection;
    private final Recorded.Session session;
    private final Deque<ToDataCentre> requests = new ArrayDeque<>();
    private final Deque<Answer.Value> board = new ArrayDeque<>();
    private boolean busy;
    private boolean gone;

    ClientSession(DataCentre self, IncomingConnection connection, String name, SessionId id) {
        this.self = self;
        this.connection = connection;
        this.session = new Recorded.Session(name, id.toString());
    }

    Recorded.Session session() {
        return session;
    }

    String name() {
        return session.client();
    }

    String address() {
        return connection.address();
    }

    @Override
    public void said(ToDataCentre frame) {
        if (!(frame instanceof ToDataCentre.Put
                || frame instanceof ToDataCentre.Get
                || frame instanceof ToDataCentre.Board)) {
            throw new WireException("a client must not send " + frame.getClass().getSimpleName());
        }
        requests.add(frame);
        next();
    }

    private void next() {
        if (!busy && !gone && !requests.isEmpty() && !connection.congested()) {
            busy = true;
            ask(requests.remove());
        }
        connection.read(requests.isEmpty());
    }

    private void ask(ToDataCentre frame) {
        if (frame instanceof ToDataCentre.Put put) {
            self.put(this, put);
        } else if (frame instanceof ToDataCentre.Get get) {
            self.get(this, get);
        } else if (frame instanceof ToDataCentre.Board all) {
            self.board(this, all);
        }
    }

    /** {@link Answer.Waiting} is followed by another. */
    void answered(Answer answer) {
        if (answer instanceof Answer.Board all) {
            board.addAll(all.values());
            continueBoard();
            return;
        }
        connection.send(new FromDataCentre.Answered(answer));
        if (!(answer instanceof Answer.Waiting)) {
            done();
        }
    }

    private void done() {
        busy = false;
        next();
    }

    /** As much as the connection takes now. */
    private void continueBoard() {
        boolean last = false;
        while (!last && !gone && !connection.congested()) {
            List<Answer.Value> part = part();
            last = board.isEmpty();
            connection.send(new FromDataCentre.BoardPart(part, last));
        }
        if (last) {
            done();
        }
    }

    private List<Answer.Value> part() {
        List<Answer.Value> part = new ArrayList<>();
        for (int bytes = 0; !board.isEmpty() && bytes < PART_BYTES && part.size() < AnswerCodec.MAX_BOARD_PART; ) {
            Answer.Value value = board.remove();
            bytes += BYTES_PER_CHARACTER * value.write().value().length()
                    + KEY_BYTES * (1 + value.write().dependencies().size());
            part.add(value);
        }
        return part;
    }

    @Override
    public void relieved() {
        if (!board.isEmpty()) {
            continueBoard();
        } else {
            next();
        }
    }

    @Override
    public void gone() {
        gone = true;
        requests.clear();
        board.clear();
        self.gone(this);
    }
}
