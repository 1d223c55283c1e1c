package org.ftqueue.edge.grpc;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.grpc.v1.ConfigureFairnessRequest;
import org.ftqueue.grpc.v1.Group;
import org.ftqueue.grpc.v1.GroupStepResponse;
import org.ftqueue.grpc.v1.ListGroupItemsRequest;
import org.ftqueue.grpc.v1.ListGroupsRequest;
import org.ftqueue.grpc.v1.ListGroupsResponse;
import org.ftqueue.grpc.v1.MoveGroupRequest;
import org.ftqueue.grpc.v1.OpenBatchInGroupRequest;
import org.ftqueue.grpc.v1.PauseGroupRequest;
import org.ftqueue.grpc.v1.PurgeGroupRequest;
import org.ftqueue.grpc.v1.SetGroupRequest;
import org.ftqueue.grpc.v1.UnsetGroupRequest;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.GroupOps;

/** Converts the messages of {@link WorkService} about fair queues. Throws as {@link Requests} does. */
final class GroupMessages {
    private static final int DEFAULT_COUNT = 20;

    private GroupMessages() {}

    static QueueCommand configure(ConfigureFairnessRequest request) {
        Fairness.Change change = new Fairness.Change(
                request.hasFair() ? Optional.of(request.getFair()) : Optional.empty(),
                request.hasGroupMaxLeased() ? OptionalInt.of(request.getGroupMaxLeased()) : OptionalInt.empty(),
                request.hasGroupRate() ? Optional.of(SettingFields.rate(request.getGroupRate())) : Optional.empty(),
                request.hasGroupMaxItems() ? OptionalLong.of(request.getGroupMaxItems()) : OptionalLong.empty());
        if (change.equals(Fairness.Change.NONE)) {
            throw new IllegalArgumentException(
                    "nothing is set; give fair, group_max_leased, group_rate or group_max_items");
        }
        return QueueCommand.Configure.fairness(Requests.queue(request.getQueue()), change);
    }

    static QueueCommand set(SetGroupRequest request) {
        org.ftqueue.grpc.v1.GroupOverrides given = request.getOverrides();
        return new QueueCommand.SetGroup(
                Requests.queue(request.getQueue()),
                group(request.getGroup()),
                new GroupOverrides(
                        given.hasMaxLeased() ? OptionalInt.of(given.getMaxLeased()) : OptionalInt.empty(),
                        given.hasRate() ? Optional.of(SettingFields.rate(given.getRate())) : Optional.empty(),
                        given.hasPriority() ? OptionalInt.of(given.getPriority()) : OptionalInt.empty()));
    }

    static QueueCommand unset(UnsetGroupRequest request) {
        return new QueueCommand.UnsetGroup(Requests.queue(request.getQueue()), group(request.getGroup()));
    }

    static QueueCommand pause(PauseGroupRequest request) {
        return new PauseGroup(Requests.queue(request.getQueue()), group(request.getGroup()));
    }

    static QueueCommand resume(PauseGroupRequest request) {
        return new ResumeGroup(Requests.queue(request.getQueue()), group(request.getGroup()));
    }

    static QueueCommand purge(PurgeGroupRequest request) {
        return new PurgeGroup(Requests.queue(request.getQueue()), group(request.getGroup()), request.getEnd());
    }

    static QueueCommand move(MoveGroupRequest request) {
        return new MoveGroup(
                Requests.queue(request.getSource()),
                group(request.getGroup()),
                Requests.queue(request.getTarget()),
                request.getCount() == 0 ? GroupStep.MAX_ITEMS : request.getCount(),
                request.getEnd());
    }

    static GroupStepResponse step(Outcome outcome) {
        return Responses.of(outcome, GroupStepResponse.getDefaultInstance(), done -> {
            GroupStep step = GroupCodec.decodeStep(done.reply());
            return GroupStepResponse.Applied.newBuilder()
                    .setCount(step.count())
                    .setEnd(step.end())
                    .setMore(step.more());
        });
    }

    static Query items(ListGroupItemsRequest request) {
        Query.Items all = ItemRequests.list(request.getList());
        return new Query.Items(
                all.queue(), all.filter().inGroup(group(request.getGroup())), all.from(), all.count(), all.bodyBytes());
    }

    static QueueCommand openBatch(OpenBatchInGroupRequest request) {
        return new QueueCommand.OpenBatch(
                JobRequests.open(request.getBatch()).batch().inGroup(group(request.getGroup())));
    }

    private static Label group(String name) {
        return WorkRequests.label(name)
                .orElseThrow(() -> new IllegalArgumentException("group is empty; give the key of one group"));
    }

    static Query list(ListGroupsRequest request) {
        return new Query.ListGroups(
                Requests.queue(request.getQueue()),
                request.getCount() == 0 ? DEFAULT_COUNT : request.getCount(),
                WorkRequests.label(request.getGroup()));
    }

    static ListGroupsResponse page(Outcome outcome) {
        return Responses.of(outcome, ListGroupsResponse.getDefaultInstance(), done -> {
            GroupInfo.Page page = GroupOps.LIST_GROUPS.decodeReply(done.reply());
            return ListGroupsResponse.Applied.newBuilder()
                    .addAllGroups(
                            page.groups().stream().map(GroupMessages::message).toList())
                    .setMore(page.more());
        });
    }

    private static Group message(GroupInfo group) {
        Group.Builder message = Group.newBuilder()
                .setGroup(group.group().map(Label::toString).orElse(""))
                .setReady(group.ready())
                .setLeased(group.leased())
                .setDelayed(group.delayed())
                .setPriority(group.priority())
                .setPaused(group.paused())
                .setMaxLeased(group.maxLeased());
        if (group.rate().limits()) {
            message.setRate(SettingFields.message(group.rate()));
        }
        group.heldBy()
                .ifPresent(limit -> message.setHeldBy(
                        switch (limit) {
                            case MAX_LEASED -> Group.Limit.MAX_LEASED;
                            case RATE -> Group.Limit.RATE;
                            case UNKNOWN -> Group.Limit.forNumber(0);
                        }));
        GroupOverrides own = group.overrides();
        own.maxLeased().ifPresent(most -> message.getOverridesBuilder().setMaxLeased(most));
        own.rate().ifPresent(rate -> message.getOverridesBuilder().setRate(SettingFields.message(rate)));
        own.priority().ifPresent(priority -> message.getOverridesBuilder().setPriority(priority));
        return message.build();
    }
}
