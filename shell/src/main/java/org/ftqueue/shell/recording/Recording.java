package org.ftqueue.shell.recording;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What happened while one script ran. Each text is one line, without secrets and control characters.
 *
 * @param clusterMillis when a cluster first answered; 0 if none did
 * @param script the script's lines with their output
 * @param events faults, repairs, new leaders, and the starts and exits of programs
 * @param programs the output of each program, in the order of their first starts
 * @param jobs the counts of each second; empty if no cluster has answered
 * @param omissions sentences that say what was not recorded; gaps in lines have their own marks
 */
public record Recording(
        Instant began,
        long clusterMillis,
        long endMillis,
        List<Line> script,
        List<Line> events,
        Map<String, List<Line>> programs,
        List<Span> spans,
        List<JobCounts> jobs,
        List<LostEntries> lostEntries,
        List<String> omissions) {}
