/** How each node divides its heap and its disk, and when it writes a snapshot to free disk space. */
package org.ftqueue.ordering.space;
