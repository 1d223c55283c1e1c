package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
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

    @Test
    void aNumberIsADelayInSeconds() {
        assertThat(done("'push':{'queue':'q','item':'a','delay':1.0e-5}").pushes(warnings::add))
                .hasSize(1);
        RouteAnswer nanos = done("'push':{'queue':'q','item':'a','delay':5000000000}");
        assertThatThrownBy(() -> nanos.pushes(warnings::add)).hasMessageContaining("a number means seconds");
    }
}
