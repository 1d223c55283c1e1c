package org.ftqueue.shell.command.session;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq session}: the sessions of all clients, for admins. */
@Command(
        name = "session",
        description = {
            "List and close the sessions of clients.",
            "A session caches the responses to a client, so that a retry is not executed twice.",
            "Needs the right 'admin'."
        },
        footer = {"", "To begin:", "  ftq session list", "  ftq session close --idle 1h"})
@Subcommands({SessionList.class, SessionClose.class})
public final class SessionCommands extends CommandGroup {}
