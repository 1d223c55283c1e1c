package org.ftqueue.shell.invocation;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The words that SQS, RabbitMQ, redis-cli, kubectl, etcdctl, nats and psql have for our commands. A word leads to a command that removes or
 * settles jobs only if it does so in those tools too.
 */
final class UsualWords {
    /** In each row: our command, and then the words that mean it. The first row that fits counts. */
    private static final String COMMANDS = """
            queue push = publish pub send send-message produce enqueue add put post submit insert lpush rpush xadd
            queue take = receive receive-message recv consume fetch reserve next claim lease xreadgroup
            queue pop = dequeue lpop rpop blpop brpop
            queue ack = acknowledge complete done finish delete-message xack
            queue release = nack nak unack return
            queue reject = term bury fail
            queue extend = touch renew heartbeat change-message-visibility
            queue top = peek head first front
            queue items = messages jobs view browse lrange xrange select scan
            queue show = describe info inspect stat stats get-queue-attributes xinfo
            queue status = result job
            queue size = length len count depth llen xlen
            queue list = ls queues list-queues list_queues keys
            queue create = new declare make create-queue
            queue set = update edit alter configure patch set-queue-attributes
            queue pause = stop suspend
            queue resume = unpause start
            queue cancel = abort
            queue retry = requeue redrive replay kick
            queue failures = failed errors dead dlq
            queue delete = remove del xdel
            queue destroy = rm drop delete-queue delete_queue
            queue purge = clear flush truncate purge-queue purge_queue
            work = subscribe sub listen
            worker list = consumers workers list_consumers
            cluster members = nodes member members
            cluster status = cluster-info cluster_status info describe endpoint
            cluster health = ping healthcheck check
            backup create = snapshot save bgsave
            access show = whoami acl auth user users role roles permissions list_users list_permissions list ls describe info
            use = context contexts ctx
            help = ? man
            schedule add = create new set cron
            schedule run = trigger start execute now
            schedule list = schedules ls get show describe info
            schedule remove = delete del rm
            schedule pause = suspend stop disable
            schedule resume = unpause enable
            batch open = create new add
            batch show = describe info get status
            batch list = batches ls
            batch remove = delete del rm
            worker list = ls get show describe info status
            group list = groups tenants ls get show describe info
            session list = sessions connections clients list_connections ls
            cluster members = list ls
            """;

    /** In each row: what is typed, and then the commands of which it may mean one. */
    private static final String PHRASES = """
            get = queue items, queue list
            queue get = queue status, queue top
            queue read = queue items, queue take
            create = queue create, schedule add
            send = queue push, chat send
            info = status, queue show
            whoami = access show, chat whoami
            node list = cluster members
            node ls = cluster members
            node status = cluster status
            node info = cluster status
            node describe = cluster status
            node stop = local kill, cluster drain
            worker start = work
            worker run = work
            sqs create-queue = queue create
            sqs list-queues = queue list
            sqs send-message = queue push
            sqs receive-message = queue take
            """;

    private UsualWords() {}

    /**
     * Returns the commands that a word means, each with all its names but {@code ftq}; empty if the word is no usual one.
     *
     * @param group the names before the word, such as {@code queue}; empty at the root
     */
    static List<String> meant(String group, String typed) {
        String word = typed.toLowerCase(Locale.ROOT);
        Optional<List<String>> phrase = rows(PHRASES)
                .filter(row -> row.get(0).equals((group + " " + word).strip()))
                .findFirst()
                .map(row -> List.of(row.get(1).split(", ", -1)));
        return phrase.orElseGet(() -> rows(COMMANDS)
                .filter(row -> group.isEmpty() || row.get(0).startsWith(group + " "))
                .filter(row -> List.of(row.get(1).split(" ", -1)).contains(word))
                .map(row -> row.get(0))
                .limit(1)
                .toList());
    }

    /** Returns every command that the tables name. */
    static Stream<String> allCommands() {
        return Stream.concat(
                rows(COMMANDS).map(row -> row.get(0)),
                rows(PHRASES).flatMap(row -> Stream.of(row.get(1).split(", ", -1))));
    }

    private static Stream<List<String>> rows(String table) {
        return table.lines().map(line -> List.of(line.split(" = ", 2)));
    }
}
