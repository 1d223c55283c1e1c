package org.ftqueue.internal.queue;

import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;

/**
 * The result of a {@link JobCommand.RememberedPush}.
 *
 * @param pushed if the call is skipped, {@link QueueCommand#STORED_BEFORE} and the ids of the first call
 * @param skipped whether nothing was stored, because the job remembers an equal call
 * @param remembered whether the job remembers the call now; if not, a later run pushes again
 */
public record PushedCall(Pushed pushed, boolean skipped, boolean remembered) {}
