/** The option and the notes that {@code backup restore}, {@code recover} and {@code local start --from} share. */
package org.ftqueue.shell.restore;
