package org.ftqueue.it.bench.sequencer;

import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.ftqueue.shell.command.labs.sequencer.multicast.MemberProgram;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastPlan;
import org.ftqueue.shell.command.labs.sequencer.multicast.Place;
import org.ftqueue.shell.command.labs.sequencer.multicast.TotalOrder;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.DISCARD;
import org.jgroups.util.MessageBatch;

/** A member of a JGroups cluster with a total order, as fast as we know how to set it up for what is measured. */
public final class JGroupsProgram {
    private static final String STACK = "jgroups.xml";
    private static final String FIRST = "0";

    private JGroupsProgram() {}

    /** @param words as the group gives them */
    public static void main(String[] words) throws Exception {
        MemberProgram.run(List.of(words), JGroupsProgram::join);
    }

    private static TotalOrder join(MulticastPlan plan, Place place, TotalOrder.Listener listener) throws Exception {
        configure(plan, place);
        Ears ears = new Ears(plan.members(), listener);
        JChannel channel;
        try (InputStream stack = JGroupsProgram.class.getResourceAsStream(STACK)) {
            channel = new JChannel(stack);
        }
        channel.setReceiver(ears);
        channel.name(Integer.toString(place.self()));
        channel.connect("bench");
        // Members that start together may find nobody and begin clusters of their own.
        while (place.self() != 0 && !channel.getView().getCoord().toString().equals(FIRST)) {
            channel.disconnect();
            channel.connect("bench");
        }
        ears.allThere.await();
        DISCARD discard = channel.getProtocolStack().findProtocol(DISCARD.class);
        discard.setUpDiscardRate(plan.loss());
        return message -> channel.send(new BytesMessage(null, message));
    }

    /**
     * Repairs every half second, as shipped, and 4 MB on their way are the fastest without loss. Under loss, repairs
     * every 50 ms and a tenth of that are, since everything behind what is missing has to wait.
     */
    private static void configure(MulticastPlan plan, Place place) {
        boolean lossy = plan.loss() > 0;
        System.setProperty("bench.port", place.ports().get(place.self()).toString());
        System.setProperty(
                "bench.hosts",
                place.ports().stream().map(port -> "127.0.0.1[" + port + "]").collect(Collectors.joining(",")));
        System.setProperty("bench.datagram", Integer.toString(plan.datagramBytes()));
        System.setProperty("bench.fragment", Integer.toString(plan.datagramBytes() - 1_000));
        System.setProperty("bench.repair", lossy ? "50" : "500");
        System.setProperty("bench.credits", lossy ? "400K" : "4M");
    }

    /** Deliveries come from several threads, one after the other. */
    private static final class Ears implements Receiver {
        private final int members;
        private final TotalOrder.Listener listener;
        private final CountDownLatch allThere = new CountDownLatch(1);

        Ears(int members, TotalOrder.Listener listener) {
            this.members = members;
            this.listener = listener;
        }

        @Override
        public void viewAccepted(View view) {
            if (view.size() == members) {
                allThere.countDown();
            }
        }

        @Override
        public synchronized void receive(Message message) {
            listener.delivered(message.getArray(), message.getOffset());
        }

        @Override
        public synchronized void receive(MessageBatch batch) {
            for (Message message : batch) {
                listener.delivered(message.getArray(), message.getOffset());
            }
        }
    }
}
