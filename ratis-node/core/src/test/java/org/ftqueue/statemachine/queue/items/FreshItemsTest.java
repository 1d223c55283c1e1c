package org.ftqueue.statemachine.queue.items;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.BodyList;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.junit.jupiter.api.Test;

/** What items that were deleted from the middle cost in time and memory. */
class FreshItemsTest {
    private static final int ITEMS = 30_000;

    private final List<BodyList> lists = new ArrayList<>();
    private final ItemStore store = watched(
            ItemStore.class,
            new HeapItemStore(),
            (method, result) -> result instanceof BodyList list ? watch(list) : result);
    private long mostHeldBytes;
    private int bodiesRead;

    /** Passes the name and the result of each call through a function. */
    private static <T> T watched(Class<T> type, T target, BiFunction<String, Object, Object> after) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> after.apply(method.getName(), method.invoke(target, arguments))));
    }

    private BodyList watch(BodyList list) {
        lists.add(list);
        return watched(BodyList.class, list, (method, result) -> {
            mostHeldBytes = Math.max(
                    mostHeldBytes, lists.stream().mapToLong(BodyList::heldBytes).sum());
            return result instanceof Iterator<?> bodies ? watched(Iterator.class, bodies, this::countBody) : result;
        });
    }

    private Object countBody(String method, Object result) {
        bodiesRead += result instanceof Body ? 1 : 0;
        return result;
    }

    /** Returns a list from which the items from number 1 up to this one are deleted. */
    private FreshItems deletedUntil(int end) {
        FreshItems fresh = new FreshItems(store.newList(), 0);
        byte[] body = new byte[100];
        for (int i = 0; i < ITEMS; i++) {
            fresh.addingFrom(i).add(body);
        }
        for (int i = 1; i < end; i++) {
            fresh.remove(StoredItem.of(i, fresh.firstContent(), 0, 0, ItemExtras.NONE));
        }
        return fresh;
    }

    @Test
    void aListingJumpsOverManyDeletedItems() {
        Iterator<StoredItem> items = deletedUntil(ITEMS / 2).from(0);

        assertThat(List.of(items.next().number(), items.next().number())).containsExactly(0L, ITEMS / 2L);
        assertThat(bodiesRead).isEqualTo(2);
    }

    @Test
    void aListingEndsIfItJumpsPastTheLastItem() {
        assertThat(deletedUntil(ITEMS).from(1).hasNext()).isFalse();
    }

    /** No request is refused for the memory of a second list, and every replica would need it in the same entry. */
    @Test
    void compactionTakesNoMoreMemoryThanItFrees() {
        FreshItems fresh = deletedUntil(ITEMS / 2 + 2);
        long before = fresh.bodies().heldBytes();

        fresh.compact(store, ITEMS);

        assertThat(fresh.bodies().size()).isEqualTo(ITEMS / 2 - 1);
        assertThat(Objects.requireNonNull(fresh.get(ITEMS - 1)).number()).isEqualTo(ITEMS - 1);
        assertThat(mostHeldBytes).isLessThan(before + before / 20);
    }
}
