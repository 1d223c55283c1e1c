package org.ftqueue.edge.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MessageOrBuilder;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Rate;
import org.ftqueue.grpc.v1.ChangeLimitsRequest;
import org.ftqueue.grpc.v1.ChangeQueueRequest;
import org.ftqueue.grpc.v1.SetSkipDeadRequest;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;

/**
 * Maps the rows of {@link SettingTable} to the fields of the same names in {@code work.proto}.
 *
 * @param level at which the request's call began
 */
record SettingFields(MessageOrBuilder request, Level level) implements OptionRow.Values {

    static QueueCommand change(ChangeQueueRequest request) {
        SettingFields given = new SettingFields(request, Level.SEVENTH);
        if (SettingTable.rows().stream()
                .allMatch(row -> given.value(row, Object.class).isEmpty())) {
            throw new IllegalArgumentException("no setting is given; set at least one, such as max_deliveries");
        }
        if (Stream.of(request.getRate(), request.getGroupRate())
                .anyMatch(rate -> rate.getCount() == 0 && rate.getPeriodMillis() != 0)) {
            throw new IllegalArgumentException(
                    "a rate has a period but no count; give a count, or neither to lift the limit");
        }
        return SettingTable.change(Requests.queue(request.getQueue()), Optional.empty(), given);
    }

    static QueueCommand change(SetSkipDeadRequest request) {
        return QueueCommand.Configure.skipDead(Requests.queue(request.getQueue()), request.getSkipDead());
    }

    static QueueCommand change(ChangeLimitsRequest request) {
        return new QueueCommand.ChangeLimits(
                request.hasMaxQueues() ? OptionalInt.of(request.getMaxQueues()) : OptionalInt.empty(),
                request.hasMaxItemsPerQueue() ? OptionalLong.of(request.getMaxItemsPerQueue()) : OptionalLong.empty(),
                request.hasMaxBytesPerQueue() ? OptionalLong.of(request.getMaxBytesPerQueue()) : OptionalLong.empty());
    }

    @Override
    public <T> Optional<T> value(OptionRow row, Class<T> type) {
        if (row.level().isAbove(level)) {
            // An older node would skip its field, so it has a call of its own.
            return Optional.empty();
        }
        FieldDescriptor field = field(request, row);
        return request.hasField(field)
                ? Optional.of(type.cast(fromMessage(request.getField(field))))
                : Optional.empty();
    }

    /** Returns the message with these settings. */
    static org.ftqueue.grpc.v1.QueueSettings message(QueueSettings settings) {
        org.ftqueue.grpc.v1.QueueSettings.Builder message = org.ftqueue.grpc.v1.QueueSettings.newBuilder();
        for (SettingTable.Setting setting : SettingTable.settings()) {
            if (setting.isSetIn(settings)) {
                message.setField(field(message, setting.row()), toMessage(setting.in(settings)));
            }
        }
        return message.setPaused(settings.paused()).build();
    }

    static org.ftqueue.grpc.v1.Rate message(Rate rate) {
        return org.ftqueue.grpc.v1.Rate.newBuilder()
                .setCount(rate.count())
                .setPeriodMillis(rate.periodMillis())
                .build();
    }

    static Rate rate(org.ftqueue.grpc.v1.Rate message) {
        return message.getPeriodMillis() == 0
                ? Rate.perSecond(message.getCount())
                : new Rate(message.getCount(), message.getPeriodMillis());
    }

    private static Object fromMessage(Object value) {
        return value instanceof org.ftqueue.grpc.v1.Rate rate ? rate(rate) : value;
    }

    private static Object toMessage(Object value) {
        return value instanceof Rate rate ? message(rate) : value;
    }

    /** Returns the field for a row; throws {@link IllegalStateException} if the message lacks it. */
    static FieldDescriptor field(MessageOrBuilder message, OptionRow row) {
        return message.getDescriptorForType().getFields().stream()
                .filter(field -> field.getJsonName().equals(row.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        message.getDescriptorForType().getName() + " has no field for " + row.name()));
    }
}
