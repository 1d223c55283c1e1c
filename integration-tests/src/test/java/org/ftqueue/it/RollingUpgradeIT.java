package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.ftqueue.Tier;
import org.ftqueue.api.Level;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.it.upgrade.Upgrade;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the release before this version, upgraded node by node while it works. */
@Alone
class RollingUpgradeIT {
    @TempDir
    private Path directory;

    @Test
    void clientsAreToldTheTruthThroughAnUpgradeAndBack() throws Exception {
        assertThat(Upgrade.run(Release.PREVIOUS, Tier.seed(), System.out::println))
                .allSatisfy(judgement ->
                        assertThat(judgement.verdict()).as(judgement.claim()).isEqualTo(new Verdict.Passed()));
    }

    /** In 0.2.0 chat needed no right, so bob has none. He uses the {@code ftq} of that release to the end. */
    @Test
    void aClientThatChatsUnderAccessControlKeepsChatThroughTheUpgrade() {
        UserEnvironment user = UserEnvironment.at(directory.resolve("home"));
        FtqCommand released = new FtqCommand(Release.V0_2_0.distribution(System.out::println), user, "");
        InProcessFtq current = new InProcessFtq(user);
        String cluster = directory.resolve("office").toString();
        String bob = cluster + "/certs/bob.pem";
        try {
            succeed(released, cluster, """
                    local start --nodes 1 --tls
                    cert client bob --dir '%1$s/certs'
                    access grant admin admin
                    access enable
                    chat create bob --certificate '%2$s'
                    chat send bob at level 2 --as bob --certificate '%2$s'
                    local stop
                    """.formatted(cluster, bob));

            current.done("local", "start", "--dir", cluster);
            current.done("chat", "send", "bob", "before the raise", "--as", "bob", "--certificate", bob);
            assertThat(current.done("cluster", "upgrade")).isEqualTo(Level.NEWEST.number() + "\n");
            current.done("local", "restart", "n1");

            assertThat(current.done("access", "chat")).isEqualTo("open\n");
            assertThat(succeed(released, cluster, """
                            chat send bob at level 3 --as bob --certificate '%1$s'
                            chat read --as bob --certificate '%1$s'
                            """.formatted(bob)))
                    .containsSubsequence("at level 2", "before the raise", "at level 3");
            current.done("access", "chat", "on");
            assertThat(current.run("chat", "read", "--as", "bob", "--certificate", bob)
                            .err())
                    .contains("'bob' needs the right 'chat'");
        } finally {
            current.run("local", "stop", "--dir", cluster);
        }
    }

    private static String succeed(FtqCommand ftq, String cluster, String commands) {
        FtqCommand.Ended ended = ftq.reading(commands).run("--dir", cluster, "-f", "-");
        assertThat(ended.code()).as(ended.err()).isZero();
        return ended.out();
    }
}
