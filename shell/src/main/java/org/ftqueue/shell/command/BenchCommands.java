package org.ftqueue.shell.command;

import org.ftqueue.shell.command.bench.BenchQueue;
import org.ftqueue.shell.command.bench.BenchWire;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq bench}: how fast a cluster is. */
@Command(name = "bench", description = "Run benchmarks.")
@Subcommands({BenchQueue.class, BenchWire.class})
final class BenchCommands extends CommandGroup {}
