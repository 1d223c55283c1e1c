package org.ftqueue.edge.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.List;
import java.util.function.Function;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.SessionId;
import org.ftqueue.grpc.v1.CloseSessionResponse;
import org.ftqueue.grpc.v1.CreateResponse;
import org.ftqueue.grpc.v1.DestroyResponse;
import org.ftqueue.grpc.v1.GetLimitsResponse;
import org.ftqueue.grpc.v1.IdResponse;
import org.ftqueue.grpc.v1.KeepSessionAliveResponse;
import org.ftqueue.grpc.v1.Limits;
import org.ftqueue.grpc.v1.ListResponse;
import org.ftqueue.grpc.v1.OpenSessionResponse;
import org.ftqueue.grpc.v1.PopResponse;
import org.ftqueue.grpc.v1.Position;
import org.ftqueue.grpc.v1.PurgeResponse;
import org.ftqueue.grpc.v1.PushResponse;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.SetLimitsResponse;
import org.ftqueue.grpc.v1.SizeResponse;
import org.ftqueue.grpc.v1.TopResponse;
import org.ftqueue.grpc.v1.Unknown;
import org.ftqueue.internal.wire.OneLine;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.report.RejectionHints;

/** What became of a request, as the response of its call. */
final class Responses {
    private Responses() {}

    /**
     * Returns the response for an outcome. Every response has the fields {@code applied}, {@code rejected} and {@code unknown}, and
     * every {@code Applied} has a {@code position}.
     *
     * @param type    any message of the response's type
     * @param applied makes its {@code Applied}, without the position
     */
    @SuppressWarnings("unchecked") // A builder for the type of R builds an R.
    static <R extends Message> R of(Outcome outcome, R type, Function<Outcome.Applied, Message.Builder> applied) {
        Message.Builder response = type.newBuilderForType();
        if (outcome instanceof Outcome.Applied done) {
            set(
                    response,
                    "applied",
                    set(applied.apply(done), "position", position(done)).build());
        } else if (outcome instanceof Outcome.Rejected no) {
            set(response, "rejected", rejected(no));
        } else {
            set(
                    response,
                    "unknown",
                    Unknown.newBuilder()
                            .setCause(((Outcome.Unknown) outcome).cause())
                            .build());
        }
        return (R) response.build();
    }

    /** Returns the response of a call whose {@code Applied} has only a position. */
    static <R extends Message> R of(Outcome outcome, R type) {
        return of(
                outcome,
                type,
                done -> type.newBuilderForType()
                        .newBuilderForField(type.getDescriptorForType().findFieldByName("applied")));
    }

    private static Message.Builder set(Message.Builder message, String field, Message value) {
        return message.setField(message.getDescriptorForType().findFieldByName(field), value);
    }

    static Rejected rejected(Outcome.Rejected no) {
        String field = no.reason() == Reason.WINDOW_FULL
                ? "; set command.acknowledged_through to the last number whose answer you have"
                : "";
        Rejected.Builder rejected = Rejected.newBuilder()
                .setReasonValue(no.reason().code())
                .setHint(OneLine.of(no.hint()) + field)
                .setPassing(no.reason().passing());
        no.position().ifPresent(at -> rejected.setPosition(position(at)));
        RejectionDetail detail = RejectionHints.withDetails(no).detail().orElse(null);
        if (detail instanceof RejectionDetail.Obstacle obstacle) {
            rejected.setObstacle(Rejected.Obstacle.valueOf("OBSTACLE_" + obstacle.name()));
        } else if (detail instanceof RejectionDetail.QueueFull full) {
            rejected.getQueueFullBuilder()
                    .setLabel(full.label())
                    .setInBytes(full.inBytes())
                    .setHeld(full.held())
                    .setLimit(full.limit())
                    .setAdded(full.added());
        } else if (detail instanceof RejectionDetail.GroupFull full) {
            rejected.getGroupFullBuilder()
                    .setLabel(full.label())
                    .setGroup(full.group())
                    .setHeld(full.held())
                    .setLimit(full.limit())
                    .setAdded(full.added());
        }
        return rejected.build();
    }

    static Position position(Outcome.Applied done) {
        return position(done.position());
    }

    private static Position position(org.ftqueue.api.Position at) {
        return Position.newBuilder()
                .setIndex(at.index())
                .setOrdinal(at.ordinal())
                .build();
    }

    static long number(Outcome.Applied done) {
        return QueueReplies.decodeNumber(done.reply());
    }

    private static List<ByteString> items(Outcome.Applied done) {
        return QueueReplies.decodeItems(done.reply()).stream()
                .map(ByteString::copyFrom)
                .toList();
    }

    // ---- sessions

    static OpenSessionResponse opened(Outcome outcome) {
        return of(
                outcome,
                OpenSessionResponse.getDefaultInstance(),
                done -> OpenSessionResponse.Applied.newBuilder().setSession(new SessionId(done.position()).toString()));
    }

    static KeepSessionAliveResponse keptAlive(Outcome outcome) {
        return of(outcome, KeepSessionAliveResponse.getDefaultInstance());
    }

    static CloseSessionResponse closed(Outcome outcome) {
        return of(outcome, CloseSessionResponse.getDefaultInstance());
    }

    // ---- commands

    static CreateResponse created(Outcome outcome) {
        return of(
                outcome,
                CreateResponse.getDefaultInstance(),
                done -> CreateResponse.Applied.newBuilder().setId((int) number(done)));
    }

    static DestroyResponse destroyed(Outcome outcome) {
        return of(
                outcome,
                DestroyResponse.getDefaultInstance(),
                done -> DestroyResponse.Applied.newBuilder().setItems(number(done)));
    }

    static PushResponse pushed(Outcome outcome) {
        return of(
                outcome,
                PushResponse.getDefaultInstance(),
                done -> PushResponse.Applied.newBuilder().setSize(number(done)));
    }

    static PopResponse popped(Outcome outcome) {
        return of(
                outcome,
                PopResponse.getDefaultInstance(),
                done -> PopResponse.Applied.newBuilder().addAllItems(items(done)));
    }

    static PurgeResponse purged(Outcome outcome) {
        return of(
                outcome,
                PurgeResponse.getDefaultInstance(),
                done -> PurgeResponse.Applied.newBuilder().setItems(number(done)));
    }

    static SetLimitsResponse limitsSet(Outcome outcome) {
        return of(outcome, SetLimitsResponse.getDefaultInstance());
    }

    // ---- reads

    static IdResponse id(Outcome outcome) {
        return of(
                outcome,
                IdResponse.getDefaultInstance(),
                done -> IdResponse.Applied.newBuilder().setId((int) number(done)));
    }

    static TopResponse top(Outcome outcome) {
        return of(
                outcome,
                TopResponse.getDefaultInstance(),
                done -> TopResponse.Applied.newBuilder().setItem(items(done).get(0)));
    }

    static SizeResponse size(Outcome outcome) {
        return of(
                outcome,
                SizeResponse.getDefaultInstance(),
                done -> SizeResponse.Applied.newBuilder().setSize(number(done)));
    }

    static GetLimitsResponse limits(Outcome outcome) {
        return of(
                outcome,
                GetLimitsResponse.getDefaultInstance(),
                done -> GetLimitsResponse.Applied.newBuilder()
                        .setLimits(limits(QueueReplies.decodeLimits(done.reply()))));
    }

    private static Limits limits(QueueLimits limits) {
        return Limits.newBuilder()
                .setMaxQueues(limits.maxQueues())
                .setMaxItemsPerQueue(limits.maxItemsPerQueue())
                .setMaxBytesPerQueue(limits.maxBytesPerQueue())
                .build();
    }

    static ListResponse page(Outcome outcome) {
        return of(outcome, ListResponse.getDefaultInstance(), done -> page(QueueReplies.decodePage(done.reply())));
    }

    private static ListResponse.Applied.Builder page(QueuePage page) {
        ListResponse.Applied.Builder applied = ListResponse.Applied.newBuilder().setLastId(page.lastId());
        page.queues()
                .forEach(queue -> applied.addRows(ListResponse.Row.newBuilder()
                        .setId(queue.id())
                        .setLabel(queue.label().toString())
                        .setItems(queue.size())
                        .setBytes(queue.bytes())
                        .setItemsPushed(queue.pushed())
                        .setItemsPopped(queue.popped())));
        return applied;
    }
}
