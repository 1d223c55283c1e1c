/** The clients that use the SQS port during a fault run. */
package org.ftqueue.it.load.sqs;
