package org.ftqueue.shell.command.labs.causal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.lab.causal.config.LinkConfig;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import picocli.CommandLine.Option;

/** {@code --delay}: which links of a new run are slow. */
final class LinkDelays {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,3})(?:->|-)([0-9]{1,3})=(.+)");

    @Option(
            names = "--delay",
            paramLabel = "FROM-TO=DELAY",
            description = {
                "Delay of writes from FROM to TO: 1-3=5s, 2-1=250ms, or random: 1-3=1s..5s.",
                "DELAY alone applies to every link. Repeatable."
            })
    private List<String> given = new ArrayList<>();

    boolean isGiven() {
        return !given.isEmpty();
    }

    /** Links of so many data centres. What is said of one link counts more than what is said of all. */
    List<LinkConfig> links(int dataCentres) {
        LinkDelay every = LinkDelay.NONE;
        List<LinkConfig> named = new ArrayList<>();
        for (String word : given) {
            Matcher matcher = FORM.matcher(word);
            if (matcher.matches()) {
                named.add(link(matcher, dataCentres));
            } else if (word.contains("=")) {
                throw Failure.usage("'" + word + "' is not the delay of a link; one looks like 1-3=5s");
            } else {
                every = Invocation.checked(() -> LinkDelay.parse(word));
            }
        }
        List<LinkConfig> links = new ArrayList<>(named);
        for (int from = 1; from <= dataCentres && !every.equals(LinkDelay.NONE); from++) {
            for (int to = 1; to <= dataCentres; to++) {
                int start = from;
                int end = to;
                boolean own = named.stream().anyMatch(link -> link.from() == start && link.to() == end);
                if (from != to && !own) {
                    links.add(new LinkConfig(from, to, every));
                }
            }
        }
        return links;
    }

    private static LinkConfig link(Matcher matcher, int dataCentres) {
        int from = Integer.parseInt(matcher.group(1));
        int to = Integer.parseInt(matcher.group(2));
        for (int end : List.of(from, to)) {
            if (end < 1 || end > dataCentres) {
                throw Failure.usage("there is no data centre " + end + "; there are 1 to " + dataCentres);
            }
        }
        return Invocation.checked(() -> new LinkConfig(from, to, LinkDelay.parse(matcher.group(3))));
    }
}
