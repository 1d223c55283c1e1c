/** Connects a real client to a replica in the same process, for the test kit and the SQS listener. */
package org.ftqueue.inprocess;
