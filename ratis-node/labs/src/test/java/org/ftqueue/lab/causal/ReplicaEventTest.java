package org.ftqueue.lab.causal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaEventTest {
    private static String said(String value) {
        return new ReplicaEvent.ReceivedFromServer(
                        new Write("k", value, new Version(3, 2), 1, List.of(), Replicas.request(7, 1)))
                .text();
    }

    @Test
    void aValueIsOneLineThatMovesNoCursor() {
        assertThat(said("a\nb\u001b[2Jc\u009b2Jd\u0085e"))
                .isEqualTo("received from server 2 at time 3: k \"a b [2Jc 2Jd e\"");
    }

    @Test
    void aLongValueIsCutBetweenCharacters() {
        String most = "x".repeat(ReplicaEvent.MOST_CHARACTERS - 1);
        assertThat(said(most + "y")).endsWith(" \"" + most + "y\"");
        assertThat(said(most + "\ud83d\udc8d")).endsWith(" \"" + most + "...\"");
    }
}
