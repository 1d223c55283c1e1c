/**
 * When schedules are due. The leader works out calendars ({@link org.ftqueue.schedule.DueTimes}) and orders each {@link
 * org.ftqueue.schedule.Step}; replicas only keep the {@link org.ftqueue.schedule.Progress}. Nothing here reads a clock.
 */
package org.ftqueue.schedule;
