package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.junit.jupiter.api.Test;

class RouteAnswerTest {
    private final List<String> warnings = new ArrayList<>();

    private static RouteAnswer done(String member) {
        return RouteAnswer.parse(Item.of(("{'outcome':'done'," + member + "}").replace('\'', '"')))
                .orElseThrow();
    }

    @Test
    void aProgressOfZeroValuesIsAbsent() {
        done("'Progress':{'Done':0,'Total':0,'Text':''}").checkNames(warnings::add);
        assertThat(warnings).isEmpty();
        done("'Progress':{'Done':1}").checkNames(warnings::add);
        assertThat(warnings).hasSize(1);
    }

    private static String problem(int status, String members) {
        byte[] body = Item.of(("{'outcome':'continue'," + members + "}").replace('\'', '"'));
        return Exchange.of(status, header -> Optional.empty(), body, Duration.ZERO)
                .toString();
    }

    @Test
    void anExcessIsNamed() {
        String checkpoints = IntStream.rangeClosed(0, 20_000)
                .mapToObj(number -> "'c" + number + "':1")
                .collect(Collectors.joining(",", "'checkpoints':{", "}"));
        String deep = "'result':" + "[".repeat(20_000) + "]".repeat(20_000);

        assertThat(problem(200, checkpoints)).contains("with more than 20000 names in one object");
        assertThat(problem(200, deep)).contains("nested more than 1000 deep");
        assertThat(problem(200, "'result':" + "1".repeat(2_000))).contains("a number of more than 1000 digits");
        assertThat(problem(503, deep)).contains("UNAVAILABLE");
    }

    @Test
    void aNumberIsADelayInSeconds() {
        assertThat(done("'push':{'queue':'q','item':'a','delay':1.0e-5}").pushes(warnings::add))
                .hasSize(1);
        RouteAnswer nanos = done("'push':{'queue':'q','item':'a','delay':5000000000}");
        assertThatThrownBy(() -> nanos.pushes(warnings::add)).hasMessageContaining("a number means seconds");
    }
}
