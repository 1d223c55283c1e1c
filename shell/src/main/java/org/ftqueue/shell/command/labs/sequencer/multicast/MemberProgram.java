package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * A process that is one member. It talks with the one that started it in lines: {@code ready}, to which {@code go} is
 * the answer; {@code figures …}; and {@code hash …} as often as it reads {@code hash MESSAGES}. It ends with its input.
 */
public final class MemberProgram {
    static final String PREFIX = "@ ";
    static final String READY = "ready";
    static final String GO = "go";
    static final String FIGURES = "figures ";
    static final String HASH = "hash ";

    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    private MemberProgram() {}

    /**
     * Runs until the input ends, and then ends the process.
     *
     * @param words as {@link MulticastGroup} gives them
     */
    public static void run(List<String> words, TotalOrder.Join join) throws Exception {
        new MemberProgram().converse(Place.of(words.get(0)), MulticastPlan.of(words.subList(1, words.size())), join);
    }

    private void converse(Place place, MulticastPlan plan, TotalOrder.Join join) throws Exception {
        DaemonThreads.start("input", this::listen);
        DeliveryMeter meter = new DeliveryMeter(place.self(), plan.members());
        TotalOrder order = join.join(plan, place, meter);
        say(READY);
        if (!lines.take().equals(GO)) {
            throw new IllegalStateException("'" + GO + "' was expected");
        }
        say(FIGURES + new MemberLoad(plan, place.self(), order, meter).run().line());
        while (true) {
            String line = lines.take();
            say(HASH + Long.toHexString(meter.hashOf(Long.parseLong(line.substring(HASH.length())))));
        }
    }

    private static void say(String line) {
        System.out.println(PREFIX + line);
    }

    private void listen() {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                lines.add(line);
            }
        } catch (IOException e) {
            // The same as the end.
        }
        // Whoever started this is gone or done; nothing here is worth an orderly end.
        Runtime.getRuntime().halt(0);
    }
}
