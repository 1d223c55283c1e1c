package org.ftqueue.lab.causal;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;

/** Short ways to say what tests of the replica say often. */
final class Replicas {
    static final long SECOND = 1_000_000_000;

    private static final long ALICE = 100;

    /** Each put is another unless its request id is given. */
    private static long puts;

    private Replicas() {}

    static CausalReplica of(int self) {
        return of(self, List.of());
    }

    static CausalReplica of(int self, List<Write> log) {
        return of(self, log, List.of());
    }

    static CausalReplica of(int self, List<Write> log, List<Write> asked) {
        return new CausalReplica(new CausalSettings(self, 3, Prerequisites.RING), log, asked, 0);
    }

    static Request.Put put(String key, long time, Dependency... dependencies) {
        return put(request(ALICE, ++puts), key, time, dependencies);
    }

    static Request.Put put(RequestId request, String key, long time, Dependency... dependencies) {
        return new Request.Put(1, request, "alice", key, key + "!", time, List.of(dependencies));
    }

    static Write write(String key, long time, int origin, long number, Dependency... dependencies) {
        return new Write(
                key, key + "!", new Version(time, origin), number, List.of(dependencies), request(origin, number));
    }

    static RequestId request(long client, long number) {
        return new RequestId(new SessionId(new Position(client, 0)), number);
    }

    /** What becomes visible, in this order. */
    static List<String> shown(List<Action> actions) {
        return all(actions, Action.Show.class).map(show -> show.write().key()).toList();
    }

    static List<Write> kept(List<Action> actions) {
        return all(actions, Action.Keep.class).map(Action.Keep::write).toList();
    }

    static Write waiting(List<Action> actions) {
        return all(actions, Action.KeepWaiting.class)
                .map(Action.KeepWaiting::asked)
                .findAny()
                .orElseThrow();
    }

    /** That of the last {@link #put(String, long, Dependency...)}. */
    static RequestId lastRequest() {
        return request(ALICE, puts);
    }

    static List<Answer> answers(List<Action> actions) {
        return all(actions, Action.Reply.class).map(Action.Reply::answer).toList();
    }

    static List<String> lines(List<Action> actions) {
        return all(actions, Action.Note.class).map(note -> note.event().text()).toList();
    }

    /** Numbers of the writes sent to a peer. */
    static List<Long> sent(List<Action> actions, int peer) {
        return all(actions, Action.Send.class)
                .filter(send -> send.peer() == peer && send.message() instanceof PeerMessage.Replicate)
                .map(send -> ((PeerMessage.Replicate) send.message()).write().number())
                .toList();
    }

    private static <T> Stream<T> all(List<Action> actions, Class<T> kind) {
        return actions.stream().filter(kind::isInstance).map(kind::cast);
    }
}
