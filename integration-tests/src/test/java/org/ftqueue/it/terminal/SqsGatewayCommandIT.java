package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code ftq sqs gateway} as a command: what it prints, refuses and exits with. */
class SqsGatewayCommandIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    @Test
    void itPrintsItsEndpointServesAndExitsWithZeroOnSigterm() {
        int port = FreePorts.take(1).pop();
        FtqCommand ftq = FtqCommand.in(UserEnvironment.at(DESK.home()));
        Ended ended = ftq.shell("""
                coproc { exec '%s' sqs gateway --dir '%s' --listen 127.0.0.1:%d; }
                gateway=$COPROC_PID
                read -r line <&"${COPROC[0]}"
                echo "$line"
                exec 3<>/dev/tcp/127.0.0.1/%d
                printf 'GET /?Action=ListQueues HTTP/1.0\\nHost: localhost\\n\\n' >&3
                cat <&3
                for form in CreateQueue\\&QueueName=later SendMessage\\&QueueUrl=later\\&MessageBody=x\\&DelaySeconds=86400; do
                  exec 3<>/dev/tcp/127.0.0.1/${line##*:}
                  printf 'GET /?Action=%%s HTTP/1.0\\nHost: localhost\\n\\n' "$form" >&3
                  cat <&3
                done
                kill "$gateway"
                wait "$gateway"
                """.formatted(ftq.program(), DESK.cluster().directory(), port, port));

        assertThat(ended.out())
                .startsWith("http://127.0.0.1:" + port + "\nHTTP/1.1 200 OK")
                .contains("<ListQueuesResult>", "<SendMessageResult>");
        assertThat(DESK.inProcess().done("queue", "show", "later", "-o", "json"))
                .contains("\"delayed\":1");
        assertThat(ended.err()).isEmpty();
        assertThat(ended.code()).isZero();
    }

    @Test
    @NeedsRoot
    void itLendsItsRightsOnlyToItsOwnAndAllowedUsers() {
        FtqCommand ftq = FtqCommand.in(UserEnvironment.at(DESK.home()));
        Ended ended = ftq.shell("""
                coproc { exec '%s' sqs gateway --dir '%s' --listen 127.0.0.1:%d --allow-user root,54321; }
                gateway=$COPROC_PID
                read -r url <&"${COPROC[0]}"
                for user in 54321 54322; do
                  setpriv --reuid=$user --regid=$user --clear-groups curl -q -s --noproxy '*' "$url/?Action=ListQueues"
                  echo
                done
                kill "$gateway"
                wait "$gateway"
                """.formatted(
                ftq.program(), DESK.cluster().directory(), FreePorts.take(1).pop()));

        String why = "the gateway serves only its own user and root, not the user with id 54322";
        assertThat(ended.out()).containsSubsequence("<ListQueuesResult", "<Code>AccessDenied</Code>", why);
        assertThat(ended.err()).contains(why);
    }

    @Test
    void itDoesNotLendItsRightsBeyondLoopbackUnasked() {
        // With --only it could not start even if the check were missing.
        Ended ended = DESK.inProcess().run("sqs", "gateway", "--listen", "0.0.0.0:9324", "--only", "n1");

        assertThat(ended.err()).contains("its own rights to every caller", "--insecure");
        assertThat(ended.code()).isEqualTo(7);
    }
}
