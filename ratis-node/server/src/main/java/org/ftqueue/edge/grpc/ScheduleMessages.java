package org.ftqueue.edge.grpc;

import com.google.protobuf.ByteString;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.grpc.v1.AddScheduleRequest;
import org.ftqueue.grpc.v1.AddScheduleWithRequest;
import org.ftqueue.grpc.v1.ListSchedulesResponse;
import org.ftqueue.grpc.v1.Schedule;
import org.ftqueue.grpc.v1.ScheduleOptions;
import org.ftqueue.grpc.v1.ScheduleState;
import org.ftqueue.internal.wire.queue.ScheduleOps;

/** Converts the messages about schedules. Throws as {@link Requests} does. */
final class ScheduleMessages {
    private ScheduleMessages() {}

    static QueueCommand add(AddScheduleRequest request) {
        return add(request.getSchedule(), PushOptions.NONE, request.getReplace());
    }

    static QueueCommand add(AddScheduleWithRequest request, boolean untilDone) {
        ScheduleOptions given = request.getOptions();
        PushOptions options = PushOptions.NONE
                .withAttributes(new Attributes(given.getAttributesMap()))
                .expiringAfter(given.getTtlMillis());
        options = WorkRequests.label(given.getGroup()).map(options::inGroup).orElse(options);
        options = WorkRequests.label(given.getUnique()).map(options::uniqueBy).orElse(options);
        if (untilDone) {
            options = options.uniqueUntilDone(options.unique()
                    .orElseThrow(() -> new IllegalArgumentException("options.unique is empty; give the key")));
        }
        return add(request.getSchedule(), options, request.getReplace());
    }

    private static QueueCommand add(Schedule schedule, PushOptions options, boolean replace) {
        return new QueueCommand.AddSchedule(
                new ScheduleDefinition(
                        schedule.getName(),
                        timetable(schedule),
                        Label.of(schedule.getQueue()),
                        schedule.getItem().toByteArray(),
                        options),
                replace);
    }

    private static Timetable timetable(Schedule schedule) {
        if (schedule.hasCron()) {
            return Timetable.cron(schedule.getCron(), schedule.getZone().isEmpty() ? "UTC" : schedule.getZone());
        } else if (schedule.hasEveryMillis() && schedule.getZone().isEmpty()) {
            return new Timetable.Every(schedule.getEveryMillis());
        }
        throw new IllegalArgumentException("set cron, such as '0 9 * * MON-FRI', or every_millis without a zone");
    }

    static ListSchedulesResponse page(Outcome outcome) {
        return Responses.of(outcome, ListSchedulesResponse.getDefaultInstance(), done -> {
            ScheduleInfo.Page page = ScheduleOps.LIST_SCHEDULES.decodeReply(done.reply());
            ListSchedulesResponse.Applied.Builder applied = ListSchedulesResponse.Applied.newBuilder();
            page.schedules().forEach(info -> applied.addSchedules(state(info)));
            page.next().ifPresent(query -> applied.setNext(query.after()));
            return applied;
        });
    }

    private static ScheduleState state(ScheduleInfo info) {
        ScheduleState.Builder state = ScheduleState.newBuilder()
                .setSchedule(schedule(info.definition()))
                .setCreator(info.creator())
                .setPushes(info.pushes())
                .setFailures(info.failures())
                .setPaused(info.paused())
                .setUntilDone(info.definition().options().untilDone());
        PushOptions options = info.definition().options();
        if (!options.equals(PushOptions.NONE)) {
            state.getOptionsBuilder()
                    .setTtlMillis(options.ttlMillis())
                    .putAllAttributes(options.attributes().values())
                    .setGroup(options.group().map(Label::toString).orElse(""))
                    .setUnique(options.unique().map(Label::toString).orElse(""));
        }
        info.next().forEach(time -> state.addNextAtMillis(time.toEpochMilli()));
        info.last()
                .ifPresent(run -> state.setLast(ScheduleState.Run.newBuilder()
                        .setDueAtMillis(run.due().toEpochMilli())
                        .setItemId(run.item().map(Object::toString).orElse(""))
                        .setFailure(run.failure())));
        return state.build();
    }

    private static Schedule schedule(ScheduleDefinition definition) {
        Schedule.Builder schedule = Schedule.newBuilder()
                .setName(definition.name())
                .setQueue(definition.queue().toString())
                .setItem(ByteString.copyFrom(definition.item()));
        if (definition.timetable() instanceof Timetable.Cron cron) {
            return schedule.setCron(cron.expression()).setZone(cron.zone()).build();
        }
        return schedule.setEveryMillis(((Timetable.Every) definition.timetable()).millis())
                .build();
    }
}
