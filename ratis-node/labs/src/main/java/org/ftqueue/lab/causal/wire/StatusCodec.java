package org.ftqueue.lab.causal.wire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.CausalReplica;
import org.ftqueue.lab.causal.config.LinkDelay;

/** How a data centre stands, as bytes. */
final class StatusCodec {

    private StatusCodec() {}

    static void encode(WireWriter out, DataCentreStatus status) {
        out.text8(status.run()).u8(status.dataCentre()).u8(status.dataCentres());
        CausalReplica.Figures figures = status.figures();
        out.u64(figures.time()).u32(figures.stalled()).u32(figures.unsure());
        AnswerCodec.through(out, figures.applied());
        out.u8(status.links().size());
        status.links().forEach(link -> link(out, link));
        out.u8(status.accepting().size());
        status.accepting().forEach(out::u8);
        out.u32(status.clients());
    }

    static DataCentreStatus decode(WireReader in) {
        String run = in.text8("run");
        int dataCentre = in.u8("data centre");
        int dataCentres = in.u8("data centres");
        CausalReplica.Figures figures = figures(in);
        List<LinkStatus> links = new ArrayList<>();
        for (int i = in.u8("links"); i > 0; i--) {
            links.add(link(in));
        }
        List<Integer> accepting = new ArrayList<>();
        for (int i = in.u8("accepting"); i > 0; i--) {
            accepting.add(in.u8("accepting"));
        }
        int clients = in.count32("clients", Integer.MAX_VALUE);
        return new DataCentreStatus(run, dataCentre, dataCentres, figures, links, accepting, clients);
    }

    private static CausalReplica.Figures figures(WireReader in) {
        long time = in.count64("time");
        int stalled = in.count32("stalled", Integer.MAX_VALUE);
        int unsure = in.count32("unsure", Integer.MAX_VALUE);
        Map<Integer, Long> applied = AnswerCodec.through(in);
        return new CausalReplica.Figures(time, stalled, unsure, applied);
    }

    private static void link(WireWriter out, LinkStatus link) {
        delay(out.u8(link.to()).u8(link.state().ordinal()), link.delay()).u32(link.onTheWay());
    }

    private static LinkStatus link(WireReader in) {
        int to = in.u8("to");
        int state = in.u8("state");
        LinkStatus.State[] states = LinkStatus.State.values();
        if (state >= states.length) {
            throw new WireException("state " + state + " of a link does not exist");
        }
        return new LinkStatus(to, states[state], delay(in), in.count32("writes in flight", Integer.MAX_VALUE));
    }

    static WireWriter delay(WireWriter out, LinkDelay delay) {
        return out.u32((int) delay.min().toMillis()).u32((int) delay.max().toMillis());
    }

    static LinkDelay delay(WireReader in) {
        int longest = (int) LinkDelay.LONGEST.toMillis();
        Duration min = Duration.ofMillis(in.count32("delay", longest));
        Duration max = Duration.ofMillis(in.count32("delay", longest));
        return WriteCodec.possible(() -> new LinkDelay(min, max));
    }
}
