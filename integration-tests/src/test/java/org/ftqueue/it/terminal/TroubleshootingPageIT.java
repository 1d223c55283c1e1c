package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.ftqueue.it.PageBlocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** On a cluster that has the symptoms of the troubleshooting page, its commands print what it shows. */
class TroubleshootingPageIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static final String SYMPTOMS = """
            $ ftq queue push mail welcome
            $ ftq queue push mail reminder --delay 3h
            $ ftq queue pause mail
            $ ftq queue create events
            $ ftq queue create reports
            $ ftq queue set reports --max-leased 1
            $ ftq queue push reports january february
            $ ftq queue take reports --lease 1h --name app2:815
            $ ftq queue create invoices
            $ ftq queue set invoices --keep-done 24h
            $ ftq queue push invoices invoice-7
            $ ftq queue take invoices --lease 100ms --name app1:4711
            $ ftq queue take invoices --lease 1h --wait 1m
            $ ftq queue push invoices invoice-8 invoice-8
            $ ftq queue take invoices --lease 1h --count 2
            $ ftq queue ack invoices 4-0-2 4-1-1 4-2-1
            $ ftq queue create photos
            $ ftq queue set photos --max-items 1
            $ ftq queue push photos cat.jpg
            $ ftq queue pop photos
            $ ftq queue push photos bird.jpg
            """;

    private static final String REMEDIES = """
            $ ftq queue resume mail
            $ ftq queue retry mail 1-1
            $ ftq queue take mail --count 2
            $ ftq queue set reports --max-leased 2
            $ ftq queue take reports
            $ ftq queue cancel reports 3-0
            $ ftq queue set photos --max-items 2
            $ ftq queue push photos dog.jpg
            """;

    @Test
    void theCommandsShowTheCausesAndTheRemediesWork() throws IOException {
        PageReader reader = new PageReader(DESK);
        String id = DESK.inProcess().done("queue", "create", "mail").strip();
        assertThat(reader.type(List.of(SYMPTOMS))).isEmpty();
        // A node that has just started knows no rates.
        await().until(() -> DESK.inProcess()
                .done("-o", "json", "queue", "show", "mail")
                .matches("(?s).*\"pushesPerSecond\": ?\\d.*"));
        String commands = String.join("", PageBlocks.of("troubleshooting.md", "console"));

        assertThat(reader.type(List.of(commands.replace(" 1 | mail ", " " + id + " | mail "))))
                .isEmpty();

        assertThat(DESK.inProcess().done("-o", "table", "queue", "status", "mail", id + "-0"))
                .contains("queue       paused: ");
        assertThat(DESK.inProcess().done("-o", "json", "queue", "show", "reports"))
                .containsPattern("\"diagnosis\": ?\\{\\s*\"cause\": ?\"maxLeased\"")
                .contains("leased by app2:815");

        assertThat(reader.type(List.of(REMEDIES))).isEmpty();
    }
}
