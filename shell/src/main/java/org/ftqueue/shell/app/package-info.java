/** The user's programs in a fault test: their environment, their processes and output, and the faults that hit them. */
package org.ftqueue.shell.app;
