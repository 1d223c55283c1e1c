package org.ftqueue.shell.command;

import org.ftqueue.node.FtqNode;

/** What a person reads first in the shell. Each text fits a terminal of 80 by 24, with the prompts around it. */
final class ShortHelp {
    static final String SCREEN = """
            Queues    queue create jobs          queue push jobs hello 'two words'
                      queue list                 queue pop jobs
                      queue items jobs           work jobs -- ./job.sh
            Classic   qCreate, qDestroy, qId, qPush, qPop, qTop, qSize
            Cluster   local start                local kill leader
                      status                     top
            Chat      chat create Ann            chat open Ann
                      0|REGEX lists, 1|NAME creates, 2|NAME logs in, 3| logs out,
                      4| deletes your account, 5|NAME|TEXT sends, 6| reads
            Scripts   test, expect, app, run, chaos, load, source, sleep, echo, timing
            Jobs      schedule, batch, group, definitions, sqs, outbox, worker, watch
            Operate   use, cluster, console, doctor, node, log, config, cert, access,
                      invite, session, backup, recover, support-dump, completion, version
            Explore   demo, bench, sequencer, causal, clocks

            Put text in quotes. Tab completes, Ctrl-C cancels, and quit or Ctrl-D leaves.
            'help queue push' explains one command; 'help all' lists commands and options.""";

    private ShortHelp() {}

    static String greeting() {
        return "FTQueue " + FtqNode.version() + ". Type 'help' for the commands, and 'quit' to leave.";
    }
}
