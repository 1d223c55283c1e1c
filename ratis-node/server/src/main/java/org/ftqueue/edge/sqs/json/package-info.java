/** The requests and answers of the JSON API, which shares the SQS port: push, status and cancel. */
package org.ftqueue.edge.sqs.json;
