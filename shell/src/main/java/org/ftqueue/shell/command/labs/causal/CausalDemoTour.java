package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.ftqueue.lab.causal.record.Recorded;
import org.ftqueue.lab.causal.record.RecordedRun;
import org.ftqueue.lab.causal.record.RunDiagram;
import org.ftqueue.lab.spacetime.SpaceTimeHtml;
import org.ftqueue.shell.command.labs.causal.client.ClientFailure;
import org.ftqueue.shell.command.labs.causal.client.ConnectedClient;
import org.ftqueue.shell.command.labs.causal.client.StoryView;
import org.ftqueue.shell.command.labs.causal.client.Typed;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Field;

/**
 * The demo's story: Alice loses her ring and finds it, Bob is glad, and data centre 3 hears of it in the wrong order.
 *
 * @param kept whether the directory of the run stays; the picture does in any case
 */
record CausalDemoTour(Invocation shell, LocalRun run, boolean kept) {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int SECONDS_TO_FIND = 2;
    private static final int SECONDS_TO_ANSWER = 1;
    private static final int FARTHEST = 3;
    private static final double MILLIS_PER_SECOND = 1e3;

    ExitCode show() throws IOException, InterruptedException {
        tell("# Three data centres on this machine, each a process of its own.");
        tell("# What is written in 1 reaches 2 at once, and 3 only 5 seconds later.");
        Map<Integer, Process> started = run.startDead(run.ids(), shell.environment());
        run.awaitLinked(started);
        tell("");
        tell("# Alice, at home in 1, loses her ring and finds it. Bob, at home in 2, reads that and is glad.");
        List<Path> directories = run.ids().stream().map(run::directory).toList();
        StoryView story = new StoryView(directories, this::tell);
        try (ConnectedClient alice = connect("alice", 1);
                ConnectedClient bob = connect("bob", 2)) {
            post(alice, "lost");
            pause(story, alice, SECONDS_TO_FIND);
            post(alice, "found");
            story.tellUntil(2, isShown("found"), PATIENCE);
            bob.read();
            pause(story, bob, SECONDS_TO_ANSWER);
            post(bob, "glad");
            story.tellUntil(FARTHEST, isShown("glad"), PATIENCE);
        }
        conclude(story);
        run.stop();
        return checked(story);
    }

    private ConnectedClient connect(String name, int home) {
        return ConnectedClient.connect(home, RunView.address(run.config().dataCentre(home)), name, PATIENCE);
    }

    private static void post(ConnectedClient client, String key) throws InterruptedException {
        try {
            client.put(key, Typed.STORY.get(key), waiting -> {}).get();
        } catch (ExecutionException e) {
            throw ClientFailure.of(client.name() + "'s home", e.getCause());
        }
    }

    private static void pause(StoryView story, ConnectedClient client, int seconds)
            throws IOException, InterruptedException {
        story.tell(Duration.ofSeconds(seconds));
        client.advance(seconds);
    }

    private static Predicate<Recorded> isShown(String key) {
        return event ->
                event instanceof Recorded.Apply apply && apply.write().key().equals(key);
    }

    private void conclude(StoryView story) {
        tell("");
        double seconds = story.longestStall().toMillis() / MILLIS_PER_SECOND;
        tell(
                seconds == 0
                        ? "# This time nothing came too early."
                        : String.format(
                                Locale.ROOT,
                                "# Bob's answer was in data centre 3 before the news that it answers, and was held"
                                        + " back %.1f s.",
                                seconds));
    }

    private ExitCode checked(StoryView story) throws IOException {
        RecordedRun record = RecordedRun.read(run.root());
        Path diagram =
                kept ? run.root().resolve("diagram.html") : Files.createTempFile("ftqueue-causal-demo-", ".html");
        CausalDiagram.write(diagram, SpaceTimeHtml.of(RunDiagram.of(record, "Alice, Bob and the ring")));
        tell("");
        tell("# What they wrote down, checked:");
        ExitCode code = CausalCheck.print(
                record,
                isStory() ? shell.forPerson() : shell,
                Field.onlyData("stalledMillis", story.longestStall().toMillis()),
                Field.onlyData("diagram", diagram));
        tell("");
        tell("The same as a picture: " + diagram);
        return code;
    }

    /** Data is printed as a whole; only a person is told what happens meanwhile. */
    private boolean isStory() {
        return !shell.output().format().isData();
    }

    private void tell(String line) {
        if (isStory()) {
            shell.output().tell(line);
        }
    }
}
