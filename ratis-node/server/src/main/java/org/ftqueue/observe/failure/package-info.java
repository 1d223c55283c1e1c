/**
 * Groups failed jobs by task and cause, for {@code ftq queue failures} and the console. It works on the pages of ordinary listings, which
 * the caller reads with its own rights, so the cluster stores nothing for it.
 */
package org.ftqueue.observe.failure;
