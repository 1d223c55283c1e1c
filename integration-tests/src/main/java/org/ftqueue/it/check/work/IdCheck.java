package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.ItemId;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.Records.Named;
import org.ftqueue.it.check.work.WorkOperation.Push;

/** No two items have the same id, and an item has the same id in every answer: also as a dead letter, and after a retry. */
final class IdCheck {
    private IdCheck() {}

    private record Told(Named named, WorkEvent by) {}

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history) {
        List<String> violations = new ArrayList<>();
        Map<ItemId, Told> byId = new HashMap<>();
        Map<Integer, Told> byValue = new HashMap<>();
        for (WorkEvent event : history.inOrderOfPosition()) {
            if (event.operation() instanceof Push push
                    && event.answer().result() instanceof Result.Stored stored
                    && stored.ids().size() != push.values().size()) {
                violations.add("not one id for each item: " + event);
            }
            for (Named named : Records.named(event)) {
                Told told = new Told(named, event);
                Told sameId = byId.putIfAbsent(named.id(), told);
                if (sameId != null && sameId.named().value() != named.value()) {
                    violations.add("id given twice: " + named.id() + " is item "
                            + sameId.named().value() + " in " + sameId.by() + " and item " + named.value() + " in "
                            + event);
                }
                Told sameItem = byValue.putIfAbsent(named.value(), told);
                if (sameItem != null && !sameItem.named().id().equals(named.id())) {
                    violations.add("id changed: item " + named.value() + " is "
                            + sameItem.named().id() + " in " + sameItem.by() + " and " + named.id() + " in " + event);
                }
            }
        }
        return violations;
    }
}
