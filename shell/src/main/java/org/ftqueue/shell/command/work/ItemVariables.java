package org.ftqueue.shell.command.work;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.shell.command.work.route.TraceHeaders;

/** Makes the variables that tell a program about its item. No attribute or label can keep a program from starting. Thread-safe. */
final class ItemVariables {
    static final String CHECKPOINTS = "FTQ_CHECKPOINTS";

    private static final String ATTRIBUTE = "FTQ_ATTR_";
    private static final String QUEUE = "FTQ_QUEUE";
    private static final String GROUP = "FTQ_GROUP";
    private static final String BATCH = "FTQ_BATCH";

    private ItemVariables() {}

    /** Returns whether an inherited variable would pass for one of this item, as in a worker that another worker started. */
    static boolean isOfAnItem(String name) {
        return name.startsWith(ATTRIBUTE) || name.equals(QUEUE) || name.equals(GROUP) || name.equals(BATCH);
    }

    /**
     * Returns the variables. An attribute has its name as written and in upper case, both with {@code _} for {@code .} and {@code -}.
     * Where names collide, the one that needs the least change wins, and then the first in ASCII order.
     *
     * @param group empty if the item has none
     * @param batch empty unless the item is a member of a batch that has not ended
     */
    static Map<String, String> of(
            ItemId id,
            String idempotencyKey,
            int deliveries,
            Label queue,
            Optional<Label> group,
            Optional<Label> batch,
            Map<String, String> attributes) {
        Map<String, String> variables = new TreeMap<>();
        variables.put("FTQ_ITEM", id.toString());
        variables.put("FTQ_IDEMPOTENCY_KEY", idempotencyKey);
        variables.put("FTQ_DELIVERY", Integer.toString(deliveries));
        variables.put(QUEUE, withoutNul(queue.toString()));
        group.ifPresent(name -> variables.put(GROUP, withoutNul(name.toString())));
        batch.ifPresent(name -> variables.put(BATCH, withoutNul(name.toString())));
        TraceHeaders.of(attributes).forEach((name, value) -> variables.put(name.toUpperCase(Locale.ROOT), value));
        Map<String, String> sorted = new TreeMap<>(attributes);
        add(variables, sorted, UnaryOperator.identity());
        add(variables, sorted, ItemVariables::underscored);
        add(variables, sorted, name -> underscored(name).toUpperCase(Locale.ROOT));
        // A shell cannot read these, and some drop them.
        variables.keySet().removeIf(name -> !name.equals(underscored(name)));
        return variables;
    }

    private static void add(
            Map<String, String> variables, Map<String, String> attributes, UnaryOperator<String> spelling) {
        attributes.forEach((name, value) -> variables.putIfAbsent(ATTRIBUTE + spelling.apply(name), withoutNul(value)));
    }

    private static String underscored(String name) {
        return name.replace('.', '_').replace('-', '_');
    }

    private static String withoutNul(String value) {
        return value.replace('\0', '\uFFFD');
    }
}
