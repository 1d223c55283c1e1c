/** The listener for Amazon SQS, on a node and in the gateway: HTTP, both encodings, callers and their sessions. */
package org.ftqueue.edge.sqs;
