/** The load of a fault test: producers and workers in the background, the record of what they were told, and its verdict. */
package org.ftqueue.shell.load;
