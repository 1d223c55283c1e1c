package org.ftqueue.shell.command.group;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq group}: the tenants of a fair queue. */
@Command(
        name = "group",
        description = {
            "List the groups (tenants) of a fair queue, pause them, and set their limits and priorities.",
            "In a fair queue the groups take turns, so a backlog delays only its own group."
        },
        footer = {
            "",
            "To begin:",
            "  ftq queue set imports --fair on --group-max-leased 5",
            "  ftq queue push imports --file rows.txt --group acme",
            "  ftq group set imports acme --max-leased 20",
            "  ftq group list imports",
            "",
            "To deal with one tenant:",
            "  ftq group pause imports acme",
            "  ftq queue items imports --group acme",
            "  ftq queue purge imports --group acme      also: export, move, retry --all"
        })
@Subcommands({GroupList.class, GroupSet.class, GroupUnset.class, GroupPause.class, GroupResume.class})
public final class GroupCommands extends CommandGroup {}
