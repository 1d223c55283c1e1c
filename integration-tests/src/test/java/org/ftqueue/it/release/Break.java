package org.ftqueue.it.release;

/**
 * A change that breaks a program of the previous release.
 *
 * @param name   the full name, such as {@code ftq queue pop --count} or {@code org.ftqueue.client.FtqClient.pop}
 * @param change what happened to it, for the message of a test
 */
record Break(String name, String change) {}
