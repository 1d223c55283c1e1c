package org.ftqueue.shell.command.chaos;

import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.command.chaos.ChaosPlan.Action;

/**
 * Plans the faults of one program.
 *
 * <p>A worker does a job twice if it dies between the job's effect and the acknowledgement. That can be a millisecond, which a kill at a
 * random time rarely hits. So some kills follow an isolation: the worker finishes its jobs, cannot acknowledge them, and dies then.
 */
final class ProgramPlanner {
    private static final Action HEAL = new Action("local heal");

    private final Track track;
    private final String name;

    private ProgramPlanner(Track track, String name) {
        this.track = track;
        this.name = name;
    }

    /** @param isolates whether the program can be cut off from the cluster */
    static void plan(Track track, String name, boolean isolates) {
        ProgramPlanner planner = new ProgramPlanner(track, name);
        Runnable surestKill = isolates ? planner::isolateAndKill : planner::kill;
        Runnable silence = isolates ? planner::isolate : planner::pause;
        track.lead(1_000, 2_000);
        while (!track.isOver()) {
            track.round(surestKill, List.of(surestKill, planner::kill, planner::kill, planner::pause, silence));
            // A program that starts slowly must also get some work done.
            track.sleep(2_000, 8_000);
        }
    }

    private void kill() {
        track.add(app("kill"));
        restart();
    }

    private void isolateAndKill() {
        track.add(app("isolate"));
        track.sleep(300, 1_000);
        track.add(app("kill"));
        track.add(HEAL);
        restart();
    }

    private void restart() {
        track.sleep(100, 400);
        track.add(app("restart"));
        track.sleep(1_000, 3_000);
    }

    private void pause() {
        silence(app("pause"), app("resume"));
    }

    private void isolate() {
        silence(app("isolate"), HEAL);
    }

    private void silence(Action fault, Action repair) {
        track.add(fault);
        track.sleep(1_000, 4_000);
        track.add(repair);
        track.sleep(300, 1_000);
    }

    private Action app(String verb) {
        return new Action("app " + verb + " " + name, Optional.of(name));
    }
}
