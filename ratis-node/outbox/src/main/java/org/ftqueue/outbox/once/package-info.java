/** The table {@code ftq_once}, the call of an effect, and the cleanup. Not for applications. */
package org.ftqueue.outbox.once;
