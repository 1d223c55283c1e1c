package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import java.util.List;
import org.ftqueue.internal.env.LinkFault;
import org.ftqueue.shell.local.LocalLinks;

/** Links between the nodes of a local cluster that were broken on purpose, and perhaps forgotten. */
record LinksCheck(LocalLinks links) implements Check {

    @Override
    public String name() {
        return "links";
    }

    @Override
    public String subject() {
        return "every pair";
    }

    @Override
    public List<Finding> examine() throws IOException {
        List<Finding> faults = links.faults().entrySet().stream()
                .map(link -> of(link.getKey(), link.getValue()))
                .toList();
        return faults.isEmpty() ? List.of(ok("none is cut or slow on purpose")) : faults;
    }

    private Finding of(LocalLinks.Link link, LinkFault fault) {
        String found = fault.cut() ? "it is cut" : "it is slow by " + fault.delayMillis() + " ms";
        return warning(
                link.one() + " - " + link.other(), found + ", by 'ftq local'", "'ftq local heal' restores the link");
    }
}
