/** How each node divides its heap and its disk, what is short (the {@code Pressure}), and when it writes a snapshot to free disk space. */
package org.ftqueue.ordering.space;
