package org.ftqueue.ordering.raft.tcp;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.conf.Parameters;
import org.ftqueue.ordering.leader.EntryPace;

/** The network's round trips from a leader to its followers, as its appenders measure them. Thread-safe; no method blocks. */
public final class RoundTrips {
    /** Below this round trip, one more entry in flight costs more CPU time than it saves in waiting. */
    public static final long FAR_NANOS = EntryPace.FAR_NANOS;

    private static final String KEY = "ftq.roundTrips";

    private final List<LinkTiming> followers = new CopyOnWriteArrayList<>();

    /** Makes the appenders of a Raft server with these parameters report here. */
    public void addTo(Parameters parameters) {
        parameters.put(KEY, this, RoundTrips.class);
    }

    static RoundTrips of(Parameters parameters) {
        return Optional.ofNullable(parameters.get(KEY, RoundTrips.class)).orElseGet(RoundTrips::new);
    }

    void add(LinkTiming follower) {
        followers.add(follower);
    }

    void remove(LinkTiming follower) {
        followers.remove(follower);
    }

    /** Returns the round trip to the farthest follower of the nearest majority, in nanoseconds; 0 if it is not known. */
    public long toMajorityNanos() {
        LinkTiming[] links = followers.toArray(new LinkTiming[0]);
        long[] nanos = new long[links.length];
        for (int i = 0; i < links.length; i++) {
            nanos[i] = links[i].roundTripNanos();
        }
        Arrays.sort(nanos);
        long needed = nanos.length == 0 ? 0 : nanos[(nanos.length - 1) / 2];
        return needed == LinkTiming.UNKNOWN ? 0 : needed;
    }
}
