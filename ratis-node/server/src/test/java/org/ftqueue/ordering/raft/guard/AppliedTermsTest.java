package org.ftqueue.ordering.raft.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.ordering.raft.disk.TermSpan;
import org.ftqueue.ordering.raft.disk.TermsFile;
import org.junit.jupiter.api.Test;

/** Which terms of two nodes show a fork, and which never do. */
class AppliedTermsTest {
    @Test
    void anyPartsOfOneLogAgree() {
        SplittableRandom random = new SplittableRandom(1);
        AppliedTerms one = new AppliedTerms();
        AppliedTerms other = new AppliedTerms();
        long term = 1;
        for (long index = 0; index < 5_000; index++) {
            term += random.nextInt(4) == 0 ? random.nextInt(1, 3) : 0;
            TermSpan entry = new TermSpan(term, index, index, random.nextBoolean() ? term : 0);
            assertThat(one.contradiction(entry)).isEmpty();
            (random.nextBoolean() ? one : other).add(entry);
        }

        assertThat(other.spans())
                .hasSize(TermsFile.MOST_TERMS)
                .allMatch(span -> one.contradiction(span).isEmpty());
    }

    @Test
    void aTermThatBeginsTooEarlyEndsTooLateOrHasAnotherLeaderContradicts() {
        AppliedTerms own = new AppliedTerms();
        TermSpan first = new TermSpan(1, 0, 56, 11);
        TermSpan fourth = new TermSpan(4, 57, 79, 44);
        List.of(first, fourth).forEach(own::add);

        assertThat(own.contradiction(new TermSpan(5, 79, 90, 0))).contains(fourth);
        assertThat(own.contradiction(new TermSpan(2, 57, 200, 0))).contains(fourth);
        assertThat(own.contradiction(new TermSpan(1, 0, 57, 11))).contains(fourth);
        assertThat(own.contradiction(new TermSpan(4, 57, 60, 45))).contains(fourth);
        assertThat(own.contradiction(new TermSpan(4, 56, 60, 44))).contains(first);
        assertThat(own.contradiction(new TermSpan(4, 57, 200, 44))).isEmpty();
        assertThat(own.contradiction(new TermSpan(5, 80, 90, 55))).isEmpty();
    }

    @Test
    void storedTermsCountOnlyAsFarAsTheLogConfirmsThem() {
        List<TermSpan> stored =
                List.of(new TermSpan(1, 0, 9, 11), new TermSpan(2, 10, 79, 22), new TermSpan(3, 80, 85, 33));

        assertThat(AppliedTerms.confirmed(stored, List.of(new TermSpan(3, 500, 600, 0))))
                .as("after a purge")
                .isEqualTo(stored);
        assertThat(AppliedTerms.confirmed(stored, List.of(new TermSpan(2, 40, 69, 0), new TermSpan(4, 70, 90, 0))))
                .as("after a repair has cut the log")
                .containsExactly(new TermSpan(1, 0, 9, 11), new TermSpan(2, 10, 69, 22));
        assertThat(AppliedTerms.confirmed(stored, List.of(new TermSpan(7, 500, 600, 0))))
                .as("after an earlier version has run for long")
                .isEmpty();
    }

    @Test
    void theBytesOfFormatOneStayAndAnyDamageLeavesNoSpan() {
        List<TermSpan> spans = List.of(new TermSpan(2, 10, 79, -2));
        byte[] bytes = TermsFile.encode(spans);

        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo("010000000000000002000000000000000a000000000000004ffffffffffffffffe4ecc2b06");
        assertThat(TermsFile.decode(bytes)).isEqualTo(spans);
        assertThat(TermsFile.decode(new byte[0])).isEmpty();
        for (int i = 0; i < bytes.length; i++) {
            byte[] damaged = bytes.clone();
            damaged[i] ^= 1;
            assertThat(TermsFile.decode(damaged)).isEmpty();
        }
    }
}
