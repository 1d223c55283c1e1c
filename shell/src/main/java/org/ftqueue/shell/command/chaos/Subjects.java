package org.ftqueue.shell.command.chaos;

import java.util.List;
import org.ftqueue.shell.environment.TargetKind;

/**
 * All that a plan knows about a cluster and its programs.
 *
 * @param kind a Raft cluster or a sequencer group
 * @param members the ids of its nodes or members, at least one
 * @param isolatesMembers whether the links between the nodes can be cut
 * @param programs the names of the programs, which are sorted here
 * @param isolatesPrograms whether a program can be cut off from the cluster
 */
public record Subjects(
        TargetKind kind,
        List<String> members,
        boolean isolatesMembers,
        List<String> programs,
        boolean isolatesPrograms) {
    public Subjects {
        members = List.copyOf(members);
        programs = programs.stream().sorted().toList();
    }
}
