/** What {@code expect} and {@code ftq test} need beside the tree of commands: comparisons, captured output and reports. */
package org.ftqueue.shell.command.test;
