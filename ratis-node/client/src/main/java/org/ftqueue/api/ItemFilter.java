package org.ftqueue.api;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Chooses the items of a listing. An item must pass every part.
 *
 * @param state empty for all states but done. Dead letters are then left out if the caller may not read the dead-letter queue
 * @param match text that the body, an attribute's name or value, the failure's reason, or the holder must contain, with the same
 *              case; empty for all items
 * @param id    only this item, which is found without a search
 * @param failed only items that have a failure
 * @param group only the items of exactly this group, which a fair queue finds without a search
 */
public record ItemFilter(
        Optional<ItemState> state, String match, Optional<ItemId> id, boolean failed, Optional<Label> group) {
    /** Longest {@code match} in bytes of UTF-8. */
    public static final int MAX_MATCH_BYTES = 255;

    /** Passes every item. */
    public static final ItemFilter ALL = new ItemFilter(Optional.empty(), "", Optional.empty());

    /** @throws IllegalArgumentException if {@code match} is too long */
    public ItemFilter {
        int bytes = match.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_MATCH_BYTES) {
            throw new IllegalArgumentException(
                    "the text to search for has at most " + MAX_MATCH_BYTES + " bytes of UTF-8, not " + bytes);
        }
    }

    /** A filter that passes items with and without a failure. */
    public ItemFilter(Optional<ItemState> state, String match, Optional<ItemId> id) {
        this(state, match, id, false, Optional.empty());
    }

    /** Returns this filter for the items that wait for a retry: the delayed ones that have a failure. */
    public ItemFilter retrying() {
        return new ItemFilter(Optional.of(ItemState.DELAYED), match, id, true, group);
    }

    /** Returns this filter for one state. */
    public ItemFilter in(ItemState only) {
        return new ItemFilter(Optional.of(only), match, id, failed, group);
    }

    /** Returns this filter for items that contain the text. */
    public ItemFilter matching(String text) {
        return new ItemFilter(state, text, id, failed, group);
    }

    /** Returns this filter for one item. */
    public ItemFilter withId(ItemId only) {
        return new ItemFilter(state, match, Optional.of(only), failed, group);
    }

    /** Returns this filter for the items of exactly one group. */
    public ItemFilter inGroup(Label only) {
        return new ItemFilter(state, match, id, failed, Optional.of(only));
    }
}
