/** The actions of Amazon SQS as queue commands. Independent of HTTP, of the encoding, and of how the cluster is reached. */
package org.ftqueue.edge.sqs.action;
