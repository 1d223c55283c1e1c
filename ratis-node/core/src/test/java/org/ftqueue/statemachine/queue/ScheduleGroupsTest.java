package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleGroupsTest extends FairScenario {
    ScheduleGroupsTest() {
        super(Level.SIXTH);
    }

    @ParameterizedTest
    @CsvSource({"true, schedule:tick, 1", "false, schedule:tick, 2", "true, schedule:other, 2"})
    void aQueueThatBecomesFairKeepsTheRunsOfAScheduleApart(boolean seventh, String group, long leased) {
        queue.setLevel(seventh ? Level.SEVENTH : Level.SIXTH);
        queue.apply(new QueueCommand.AddSchedule(
                new ScheduleDefinition(
                        "tick", new Timetable.Every(60_000), Label.of("jobs"), Item.of("run"), in(group)),
                false));
        push(group, 2);
        take();

        configure(FAIR);
        queue.restart();
        push("tenant", 3);
        for (int i = 0; i < 3; i++) {
            take();
        }

        assertThat(groups())
                .filteredOn(each -> each.group().equals(in(group).group()))
                .singleElement()
                .satisfies(each -> assertThat(each.leased()).isEqualTo(leased));
    }
}
