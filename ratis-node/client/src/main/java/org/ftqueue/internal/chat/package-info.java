/** Keeps a chat login alive, and delivers and acknowledges its messages. */
package org.ftqueue.internal.chat;
