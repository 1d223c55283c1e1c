package org.ftqueue.statemachine.queue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.queue.QueueModel.Expected;

/** What the {@link QueueModel} does for the commands on one group. It knows no runs on disk, so a purge must fit one step. */
record ModelGroup(QueueModel model, ModelQueue queue) {

    Expected apply(GroupCommand command) {
        if (!queue.isFair()) {
            return Expected.refusal(Reason.MALFORMED);
        } else if (command instanceof PurgeGroup purge) {
            List<ModelItem> gone = of(queue.turns.members(), purge.group(), purge.end());
            queue.items.removeAll(gone);
            return step(gone.size(), purge.end(), false);
        } else if (command instanceof MoveGroup move) {
            return move(move);
        }
        Set<Label> paused = queue.turns.paused;
        boolean changed = command instanceof PauseGroup ? paused.add(command.group()) : paused.remove(command.group());
        return Expected.number(changed ? 1 : 0);
    }

    private Expected move(MoveGroup move) {
        ModelQueue to = model.state.find(move.to());
        if (to == null) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        }
        List<ModelItem> ready = of(queue.oldest(), move.group(), move.end());
        int most = Math.min(ready.size(), Math.min(move.count(), GroupStep.MAX_ITEMS));
        Expected moved = model.move(queue, ready, to, most);
        for (int half = most / 2; half > 0 && moved.reason() != null; half /= 2) {
            moved = model.move(queue, ready, to, half);
        }
        if (moved.reason() != null) {
            return moved;
        }
        long count = QueueReplies.decodeNumber(moved.reply());
        return step(count, move.end(), count < ready.size());
    }

    private static List<ModelItem> of(List<ModelItem> items, Label group, long end) {
        return items.stream()
                .filter(item -> item.group.equals(Optional.of(group)) && (end == GroupStep.FIRST || item.number < end))
                .toList();
    }

    private Expected step(long count, long end, boolean more) {
        boolean unsorted =
                queue.turns.isConverting() && (end == GroupStep.FIRST || queue.turns.unconverted.first() < end);
        return Expected.reply(
                GroupCodec.step(new GroupStep(count, end == GroupStep.FIRST ? queue.pushed : end, more || unsorted)));
    }
}
