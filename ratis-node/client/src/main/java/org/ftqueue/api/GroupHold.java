package org.ftqueue.api;

/**
 * An ordered group that waits for a dead letter.
 *
 * @param queue      in which the group waits
 * @param deadLetter the id of the item that has failed there
 * @param listedIn   the queue to name when that item is retried or deleted. It is {@code queue}, unless that has another dead-letter
 *                   queue by now and the caller may read the former one
 */
public record GroupHold(Label queue, Label group, ItemId deadLetter, Label listedIn) {}
