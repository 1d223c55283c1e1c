package org.ftqueue.internal.queue;

import java.util.List;
import org.ftqueue.api.JobCommand;

/**
 * What the cluster remembers of {@link JobCommand.SendOnce}.
 *
 * @param setId tells this cluster and its restored copies from all others; 0 until a client has proposed one
 * @param era of the ids that it gives now. An item with another era is from before a restore
 * @param forgottenMillis a serial that was sent until this time, in milliseconds since 1970, may be forgotten; 0 if none is
 * @param sent for each serial of the query
 */
public record SentReport(long setId, int era, long forgottenMillis, List<Boolean> sent) {
    public SentReport {
        sent = List.copyOf(sent);
    }
}
