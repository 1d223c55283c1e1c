package org.ftqueue.shell.command.chaos;

import java.util.List;

/** Plans the faults of a sequencer group. No member is killed, since it could not come back, and each pause stops the whole group. */
final class MemberPlanner {
    private final Track track;
    private final List<String> ids;

    private MemberPlanner(Track track, List<String> ids) {
        this.track = track;
        this.ids = ids;
    }

    static void plan(Track track, List<String> ids) {
        MemberPlanner planner = new MemberPlanner(track, ids);
        track.lead(500, 1_500);
        while (!track.isOver()) {
            planner.round();
        }
    }

    private void round() {
        track.round(
                () -> disturb(loss(20) + " " + delay(10)),
                List.of(
                        this::pause,
                        () -> disturb(track.oneOf(ids) + " " + loss(40)),
                        () -> disturb(track.oneOf(ids) + " " + delay(100))));
    }

    private String loss(int maxPercent) {
        return "--loss " + track.between(5, maxPercent) + "%";
    }

    private String delay(int maxMillis) {
        return "--delay 0.." + track.between(2, maxMillis);
    }

    private void disturb(String words) {
        track.add("sequencer local disturb " + words + " --seed " + track.between(1, 9_999));
        track.sleep(1_000, 3_000);
        track.add("sequencer local heal");
        track.sleep(200, 1_000);
    }

    private void pause() {
        String id = track.oneOf(ids);
        track.outage(List.of("sequencer local pause " + id), List.of("sequencer local resume " + id));
    }
}
