package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Function;
import org.ftqueue.api.Item;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FallbackTest {
    private static final QueueCommand.Push OLDER = new QueueCommand.Push(QueueRef.of(1), List.of(Item.of("a")));
    private static final QueueCommand NEWER = new QueueCommand.PushForIds(OLDER);

    @ParameterizedTest
    @EnumSource(names = {"NOT_YET", "MALFORMED"})
    void aRefusalForTheLevelSendsTheOlderForm(Reason reason) {
        assertThat(Fallback.send(NEWER, refusing(NEWER, reason))).isEqualTo(new Fallback.Sent<>(OLDER, false));
        assertThat(Fallback.send(NEWER, refusing(OLDER, reason))).isEqualTo(new Fallback.Sent<>(NEWER, true));
    }

    @Test
    void anyOtherRefusalIsFinal() {
        assertThatThrownBy(() -> Fallback.send(NEWER, refusing(NEWER, Reason.NO_SPACE)))
                .hasMessageContaining("NO_SPACE");
    }

    @Test
    void aRequestIsAskedForInTheFormThatItHad() {
        assertThat(Fallback.askAgain(NEWER, true, refusing(NEWER, Reason.REQUEST_ID_REUSED)))
                .isEqualTo(new Fallback.Sent<>(OLDER, false));
        assertThat(Fallback.askAgain(NEWER, false, refusing(OLDER, Reason.REQUEST_ID_REUSED)))
                .isEqualTo(new Fallback.Sent<>(NEWER, true));
        assertThatThrownBy(() -> Fallback.askAgain(
                        NEWER,
                        false,
                        refusing(OLDER, Reason.REQUEST_ID_REUSED).andThen(refusing(NEWER, Reason.NOT_YET))))
                .hasMessageContaining("REQUEST_ID_REUSED");
    }

    @Test
    void anInstanceKeepsTheOlderFormUntilTheNewerIsUnderstood() {
        Fallback fallback = new Fallback();
        fallback.note(Outcome.rejected(Reason.NOT_YET, "level 2"));
        assertThat(fallback.formOf(NEWER)).isSameAs(OLDER);
        fallback.note(Outcome.rejected(Reason.NO_SUCH_QUEUE, "none"));
        assertThat(fallback.formOf(NEWER)).isSameAs(NEWER);
    }

    private static Function<QueueCommand, QueueCommand> refusing(QueueCommand refused, Reason reason) {
        return command -> {
            if (command.equals(refused)) {
                throw new IllegalStateException(reason.name(), new RejectedException(reason, "refused"));
            }
            return command;
        };
    }
}
