/**
 * What a client of a causal data centre types and is told. It asks through
 * {@link org.ftqueue.shell.command.labs.causal.client.ClientAtHome} and shows through
 * {@link org.ftqueue.shell.command.labs.causal.client.ClientView}; it knows no terminal and no connection.
 */
package org.ftqueue.shell.command.labs.causal.client;
