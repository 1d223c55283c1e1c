package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Rate;
import org.ftqueue.grpc.v1.ChangeQueueRequest;
import org.ftqueue.grpc.v1.ConfigureFairnessRequest;
import org.ftqueue.grpc.v1.ConfigureQueueRequest;
import org.ftqueue.grpc.v1.KeepDoneRequest;
import org.ftqueue.grpc.v1.PushItemsRequest;
import org.ftqueue.grpc.v1.PushJobsRequest;
import org.ftqueue.grpc.v1.SetSkipDeadRequest;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.PushTable;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.statemachine.machine.StateMachine.Reading;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row of the tables reaches the places that are written by hand: the API's records, the snapshot and gRPC. */
class OptionTablesTest {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    /** Gives a value to one row, and to the row that it cannot do without. */
    private record Sample(OptionRow only) implements OptionRow.Values {
        boolean has(OptionRow row) {
            return row.equals(only)
                    || (only.name().startsWith("group") && row.name().equals("fair"))
                    || (Set.of("replace", "untilDone").contains(only.name())
                            && row.name().equals("unique"))
                    || Set.of("key", "keyMillis").containsAll(List.of(row.name(), only.name()));
        }

        @Override
        public <T> Optional<T> value(OptionRow row, Class<T> type) {
            return Stream.of(
                            7L,
                            true,
                            Rate.perSecond(7),
                            Label.of("k"),
                            "failed",
                            Instant.ofEpochMilli(7),
                            Attributes.NONE.with("a", "b"))
                    .filter(value -> has(row) && type.isInstance(value))
                    .map(type::cast)
                    .findFirst();
        }
    }

    @ParameterizedTest
    @MethodSource("org.ftqueue.internal.wire.queue.PushTable#rows")
    void aPushOptionIsSentAndComesThroughGrpc(OptionRow row) {
        Sample sample = new Sample(row);
        PushOptions options = PushTable.options(sample);
        assertThat(options).isNotEqualTo(PushOptions.NONE);
        QueueCommand.Push push = new QueueCommand.Push(JOBS, List.of(new byte[0]), options);
        assertThat(((QueueCommand.Push) QueueOps.decodeCommand(QueueOps.encode(push))).options())
                .isEqualTo(options);
        assertBeginsAtItsLevel(row, new QueueCommand.Transaction(List.of(push)));

        PushJobsRequest.Builder jobs = PushJobsRequest.newBuilder();
        PushItemsRequest.Builder request = jobs.getPushBuilder().addItems(ByteString.EMPTY);
        request.getQueueBuilder().setLabel("jobs");
        for (OptionRow each : PushTable.rows().stream().filter(sample::has).toList()) {
            if (each.equals(PushTable.UNTIL_DONE)) {
                continue;
            }
            // A node of level 3 has the call PushItems, and would skip a later field of it.
            Message.Builder owner = each.level().isAbove(Level.THIRD) ? jobs : request;
            FieldDescriptor field = SettingFields.field(owner, each);
            switch (each.kind()) {
                case ATTRIBUTES -> request.putAttributes("a", "b");
                case KEY -> owner.setField(field, "k");
                case SWITCH -> owner.setField(field, true);
                default -> owner.setField(field, 7L);
            }
        }
        assertThat(((QueueCommand.PushForIds) JobRequests.push(jobs.build(), row.equals(PushTable.UNTIL_DONE)))
                        .push()
                        .options())
                .isEqualTo(options);
    }

    /** A node of level 7 has the call ChangeQueue, and would skip a later field of it. */
    static Stream<OptionRow> rowsOfChangeQueue() {
        return SettingTable.rows().stream().filter(row -> !row.level().isAbove(Level.SEVENTH));
    }

    @ParameterizedTest
    @MethodSource("rowsOfChangeQueue")
    void eachSettingComesThroughChangeQueueAlone(OptionRow row) {
        ChangeQueueRequest.Builder request = ChangeQueueRequest.newBuilder().setQueue(GrpcTestServer.JOBS);
        FieldDescriptor field = SettingFields.field(request, row);
        request.setField(
                field,
                switch (field.getJavaType()) {
                    case INT -> 7;
                    case LONG -> 7L;
                    case BOOLEAN -> true;
                    case STRING -> "failed";
                    default -> SettingFields.message(Rate.perSecond(7));
                });
        byte[] bytes = QueueOps.encode(SettingFields.change(request.build()));
        QueueCommand.Configure change = (QueueCommand.Configure) QueueOps.decodeCommand(bytes, row.level());
        SettingValues after =
                SettingTable.values(change.optionsAfter(QueueOptions.DEFAULT), change.appliedTo(QueueSettings.DEFAULT));
        assertThat(after.differingFrom(SettingValues.DEFAULT).byName()).containsOnlyKeys(row.name());
        if (row.level().isAbove(Level.SIXTH)) {
            assertThatThrownBy(() -> QueueOps.decodeCommand(bytes, Level.SIXTH))
                    .hasMessageEndingWith("1 to 11 are allowed");
        }
    }

    static Stream<OptionRow> settings() {
        return SettingTable.settings().stream().map(SettingTable.Setting::row);
    }

    @ParameterizedTest
    @MethodSource("settings")
    void aSettingSurvivesAPauseAndASnapshotAndComesThroughGrpc(OptionRow row) throws IOException {
        QueueCommand.Configure change = SettingTable.change(JOBS, Optional.empty(), new Sample(row));
        assertBeginsAtItsLevel(row, change);
        QueueSettings settings = afterPauseAndRestart(change);
        assertThat(SettingTable.settings())
                .filteredOn(each -> each.isSetIn(settings))
                .extracting(SettingTable.Setting::row)
                .containsExactlyElementsOf(SettingTable.rows().stream()
                        .filter(new Sample(row)::has)
                        .toList());

        Message shown = SettingFields.message(settings);
        assertThat(shown.hasField(SettingFields.field(shown, row))).isTrue();
        if (row.level().isAbove(Level.SEVENTH)) {
            SetSkipDeadRequest.Builder skip = SetSkipDeadRequest.newBuilder().setQueue(GrpcTestServer.JOBS);
            skip.setField(SettingFields.field(skip, row), shown.getField(SettingFields.field(shown, row)));
            assertThat(SettingFields.change(skip.build())).isEqualTo(change);
            assertThatThrownBy(() -> QueueOps.decodeCommand(QueueOps.encode(change), Level.EIGHTH))
                    .hasMessageEndingWith("1 to 13 are allowed");
            return;
        }
        if (row.level().isAbove(Level.FOURTH)) {
            ConfigureFairnessRequest.Builder fairness = ConfigureFairnessRequest.newBuilder()
                    .setQueue(GrpcTestServer.JOBS)
                    .setFair(true);
            fairness.setField(SettingFields.field(fairness, row), shown.getField(SettingFields.field(shown, row)));
            assertThat(GroupMessages.configure(fairness.build())).isEqualTo(change);
            return;
        }
        Message.Builder request = row.level().isAbove(Level.THIRD)
                ? KeepDoneRequest.newBuilder().setQueue(GrpcTestServer.JOBS)
                : ConfigureQueueRequest.newBuilder().setQueue(GrpcTestServer.JOBS);
        request.setField(SettingFields.field(request, row), shown.getField(SettingFields.field(shown, row)));
        assertThat(
                        request.build() instanceof KeepDoneRequest keep
                                ? JobRequests.keepDone(keep)
                                : ItemRequests.configure((ConfigureQueueRequest) request.build()))
                .isEqualTo(change);
    }

    private static void assertBeginsAtItsLevel(OptionRow row, QueueCommand command) {
        byte[] bytes = QueueOps.encode(command);
        assertThat(QueueOps.encode(QueueOps.decodeCommand(bytes, row.level()))).isEqualTo(bytes);
        if (row.level().isAbove(Level.THIRD)) {
            // The key that a replacement needs comes before it, and so does the fairness that limits of groups need.
            int firstTag = Set.of("replace", "untilDone").contains(row.name())
                            || row.level().equals(Level.FIFTH)
                    ? 8
                    : row.tag();
            assertThatThrownBy(() -> QueueOps.decodeCommand(bytes, Level.THIRD))
                    .hasMessageStartingWith("tag " + firstTag + " is unknown");
        }
    }

    private static QueueSettings afterPauseAndRestart(QueueCommand change) throws IOException {
        QueueStateMachine before = machine();
        for (QueueCommand command :
                List.of(new QueueCommand.Create(Label.of("jobs")), change, new QueueCommand.Pause(JOBS))) {
            assertThat(before.apply(Position.NONE, 0, QueueOps.encode(command))).isInstanceOf(Outcome.Applied.class);
        }
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        before.freeze().writeTo(new DataOutputStream(snapshot));
        QueueStateMachine after = machine();
        after.restore(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));
        Reading.Later reading =
                (Reading.Later) after.read(Position.NONE, QueueOps.encode(new QueueCommand.Query.Describe(JOBS)));
        return ManagementOps.DESCRIBE
                .decodeReply(((Outcome.Applied) reading.evaluation().get()).reply())
                .settings();
    }

    private static QueueStateMachine machine() {
        QueueStateMachine machine = new QueueStateMachine(new QueueChanges() {
            @Override
            public void itemsArrived(int queueId) {}

            @Override
            public void queueDestroyed(int queueId) {}
        });
        machine.setLevel(Level.NEWEST);
        machine.entryBegins(1, 0, 1_800_000_000_000L);
        return machine;
    }
}
