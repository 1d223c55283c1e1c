package org.ftqueue.spring;

import org.ftqueue.api.Timetable;

/**
 * As a bean, declares a recurring job. The cluster pushes it once for each due time, however many instances run. It replaces a different
 * schedule of that name, and stays in the cluster when the bean is removed.
 *
 * @param queue is created if it does not exist
 * @param body as for {@link FtqTemplate#push(String, Object)}
 */
public record FtqSchedule(String name, Timetable timetable, String queue, Object body) {}
