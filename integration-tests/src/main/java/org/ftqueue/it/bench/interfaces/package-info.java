/**
 * {@code bench interfaces}: the CPU time of each operation through each interface. {@link Row} and {@link Column} define the table. A
 * {@link Stage} has the servers and one long-lived {@link Client} for each column; it prepares, measures and checks each turn.
 */
package org.ftqueue.it.bench.interfaces;
