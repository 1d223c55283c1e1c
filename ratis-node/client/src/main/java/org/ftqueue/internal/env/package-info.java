/**
 * The only access to the clock, to chance, to TCP and to durable files; each can be replaced by a virtual twin, so that
 * what is behind it can be simulated.
 *
 * <p>Netty stays behind {@code Sockets}, except for gRPC. That costs one copy of what is received, which shows in no profile, and
 * lets the protocols be tested with plain arrays.
 */
package org.ftqueue.internal.env;
