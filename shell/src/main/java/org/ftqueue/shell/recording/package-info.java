/**
 * Records what happens while a script runs, for the report of {@code ftq test}. {@link org.ftqueue.shell.recording.RecordedShell} feeds a
 * {@link org.ftqueue.shell.recording.Recorder}, which makes a {@link org.ftqueue.shell.recording.Recording}. Times are milliseconds since
 * the script began.
 */
package org.ftqueue.shell.recording;
