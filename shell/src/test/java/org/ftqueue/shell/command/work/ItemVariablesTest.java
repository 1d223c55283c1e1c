package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.junit.jupiter.api.Test;

/** What a program learns of its item. */
class ItemVariablesTest {

    private static Map<String, String> of(Map<String, String> attributes) {
        return ItemVariables.of(
                new ItemId(3, 7, 0),
                "3-7@5",
                2,
                Label.of("a\0b"),
                Optional.of(Label.of("$g\0")),
                Optional.of(Label.of("b\0")),
                attributes);
    }

    @Test
    void eachNameIsOneThatAShellCanRead() {
        assertThat(of(Map.of("x-trace.id", "$(date)\0\n")))
                .isEqualTo(Map.of(
                        "FTQ_ITEM",
                        "3-7",
                        "FTQ_IDEMPOTENCY_KEY",
                        "3-7@5",
                        "FTQ_DELIVERY",
                        "2",
                        "FTQ_GROUP",
                        "$g\uFFFD",
                        "FTQ_BATCH",
                        "b\uFFFD",
                        "FTQ_QUEUE",
                        "a\uFFFDb",
                        "FTQ_ATTR_x_trace_id",
                        "$(date)\uFFFD\n",
                        "FTQ_ATTR_X_TRACE_ID",
                        "$(date)\uFFFD\n"));
    }

    @Test
    void anItemWithoutAGroupInheritsNone() {
        assertThat(ItemVariables.of(
                        new ItemId(3, 7, 0),
                        "3-7@5",
                        1,
                        Label.of("jobs"),
                        Optional.empty(),
                        Optional.empty(),
                        Map.of()))
                .containsOnlyKeys("FTQ_ITEM", "FTQ_IDEMPOTENCY_KEY", "FTQ_DELIVERY", "FTQ_QUEUE");
        assertThat(ItemVariables.isOfAnItem("FTQ_GROUP")).isTrue();
        assertThat(ItemVariables.isOfAnItem("FTQ_BATCH")).isTrue();
    }

    @Test
    void ofNamesThatCollideTheNearestWins() {
        assertThat(of(Map.of("a-b", "dash", "a_b", "exact", "id", "lower", "ID", "upper", "c.d", "dot", "c-d", "dash")))
                .containsEntry("FTQ_ATTR_a_b", "exact")
                .containsEntry("FTQ_ATTR_id", "lower")
                .containsEntry("FTQ_ATTR_ID", "upper")
                .containsEntry("FTQ_ATTR_c_d", "dash");
    }
}
