/** The handlers of the SQS commands, built on the native ones, and the tokens by which they recognise retries. */
package org.ftqueue.statemachine.queue.sqs;
