package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * What a group measured. A run whose members were not delivered the same order is none.
 *
 * @param deliveredPerSecond messages at full load, the mean of the members
 * @param sentPerSecond      likewise
 * @param p50Micros          from sending to own delivery at low load, over the messages of all members
 * @param p99Micros          likewise
 * @param drained            whether everything sent was delivered everywhere soon after the load had ended
 */
public record MulticastRun(
        MulticastPlan plan,
        double deliveredPerSecond,
        double sentPerSecond,
        double p50Micros,
        double p99Micros,
        boolean drained) {

    static MulticastRun of(MulticastPlan plan, List<MemberFigures> members) {
        Histogram ownNanos = members.get(0).ownNanos().copy();
        members.subList(1, members.size()).forEach(member -> ownNanos.add(member.ownNanos()));
        return new MulticastRun(
                plan,
                members.stream()
                        .mapToDouble(MemberFigures::deliveredPerSecond)
                        .average()
                        .orElseThrow(),
                members.stream()
                        .mapToDouble(MemberFigures::sentPerSecond)
                        .average()
                        .orElseThrow(),
                ownNanos.getValueAtPercentile(50) / 1e3,
                ownNanos.getValueAtPercentile(99) / 1e3,
                members.stream().allMatch(MemberFigures::drained));
    }
}
