/** {@code ftq sqs}: the SQS protocol beside a program. */
package org.ftqueue.shell.command.sqs;
