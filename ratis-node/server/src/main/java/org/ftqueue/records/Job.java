package org.ftqueue.records;

import org.ftqueue.api.PushOptions;

/**
 * One record of a file.
 *
 * @param line where it begins, from 1
 * @param body not copied
 * @param past what the record says beside the fields of a push
 */
@SuppressWarnings("ArrayRecordComponent") // A body is large, and is not copied.
public record Job(long line, byte[] body, PushOptions options, JobPast past) {}
