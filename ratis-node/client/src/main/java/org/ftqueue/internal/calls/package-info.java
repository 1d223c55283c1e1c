/** Turns the typed methods of the client into commands, and their replies into results. */
package org.ftqueue.internal.calls;
