package org.ftqueue.internal.queue;

import java.util.Optional;
import org.ftqueue.api.Label;

/**
 * What became of an item that a worker gave back.
 *
 * @param deadLetters the queue in which it is now a dead letter; empty if it stays in its queue
 * @param delayMillis after which it is ready again; 0 for a dead letter. Can be longer than was asked for, if the item should have
 *                    become a dead letter and cannot
 */
public record GivenBack(Optional<Label> deadLetters, long delayMillis) {}
