/** Serves the frames with which a client waits for an item or for the end of a job, in a node and in the test kit. */
package org.ftqueue.waits;
