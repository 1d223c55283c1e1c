package org.ftqueue.shell.command.sqs;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq sqs}: for programs written for Amazon SQS, and the JSON API. */
@Command(name = "sqs", description = "Serve programs written for Amazon SQS, and the JSON API.")
@Subcommands(SqsGateway.class)
public final class SqsCommands extends CommandGroup {}
