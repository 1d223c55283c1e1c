package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever is typed wrong gets one line on standard error, and nothing on standard output. None needs a cluster. */
class BadInputTest {

    @TempDir
    private Path state;

    /** Exit code, a part of what is told, and the command line; quotes hold a word together. */
    private static final String BAD_INPUTS = """
            2 | 'ftq' has no command 'queu'; did you mean 'queue'? | queu
            2 | 'ftq' has no command 'que'; did you mean 'queue'? | que list
            2 | 'ftq queue' has no command 'peek'; did you mean 'top'? | queue peek jobs
            2 | 'ftq' has no command 'peek'; did you mean 'queue top'? | peek jobs
            2 | 'ftq' has no command 'describe'; did you mean 'queue show'? | describe queue jobs
            2 | did you mean 'delete'? | queue remove jobs 1-0
            2 | 'ftq' has no command 'exit'; alone on a line it leaves the shell | exit now
            2 | 'ftq' has no command 'quue'; did you mean 'queue'? | quue --help
            2 | 'ftq queue' has no command 'psh'; did you mean 'push'? | queue psh -h
            2 | ftq: ID: 'emails' is not an int; 'ftq queue push' takes a label | qPush emails 3
            2 | ftq: --count: 'abc' is not an int | queue pop q --count abc
            2 | ftq: ID and ITEM are missing; see 'ftq qPush --help' | qPush
            2 | 'ftq queue' has no command 'pussh'; did you mean 'push'? | queue pussh
            2 | has no option '--coutn'; did you mean '--count'? | queue pop q --coutn 3
            2 | has no option '--coutn'; did you mean '--count'? | queue pop --coutn 3 q
            2 | has no option '–id'; did you mean '--id'? | queue push –id 1 a
            2 | has no option '—as'; did you mean '--as'? | chat send bob hi —as ann
            2 | nothing to push | queue push –x
            2 | has no option '--nodse'; did you mean '--nodes'? | local start --nodse 3
            2 | unexpected argument 'x' for 'ftq cluster status' | cluster status x
            2 | '5q' is not a duration; one looks like | queue pop q --wait 5q
            2 | 'xml' is not a format; use table, plain, json or csv | -o xml version
            2 | '3' is not a request id; one looks like 1042-3.1 | --request-id 3 qPush 1 2
            2 | '99999999999' is not an int | qPush 1 99999999999
            2 | ITEM is missing; see | qPush 1
            2 | nothing to push | queue push q
            2 | write --file -; to push '-', put -- before it | queue push q -
            2 | '{a:1}' is JSON without its quotes | queue push q {a:1}
            2 | '[{a:' is JSON without its quotes | queue push q [{a: 1}]
            2 | repeat --attr for each value, or put arguments after -- | queue push q body --attr a=1 b=2
            2 | write a duration as one word | queue push q body --delay 1h 30m
            2 | write --rate none; to stop deliveries, use 'ftq queue pause' | queue set q --rate 0
            2 | write --max-leased none; to stop deliveries, use 'ftq group pause' | group set q ann --max-leased 0
            2 | write --group-rate none; to stop deliveries, use 'ftq group pause' | queue set q --group-rate=0
            2 | for no retries, write --max-attempts 1 | queue set q --max-attempts 0
            2 | --max-bytes 0 would mean no limit | queue set q --max-bytes 0MB
            2 | --max-items 0 would mean no limit | --check -e 'queue set q --max-items 0'
            2 | that would be a group named '-' | group set q - --rate 1/s
            2 | not both | outbox adopt --send-rows --drop-rows
            2 | give it alone | outbox adopt --restored --drop-rows
            2 | items and --file are given | queue push q item --file x
            2 | --attr 'tenant' has no value; write --attr NAME=VALUE | queue push q a --attr tenant
            2 | --attr 'a b': the name of an attribute has 1 to 256 characters | queue push q a --attr 'a b=1'
            2 | --attr 'a' is given twice | queue push q a --attr a=1 --attr a=2
            2 | '2027-01-04T09:00' has no time zone | queue push q a --at 2027-01-04T09:00
            2 | --delay and --at are given | queue push q a --at 2027-01-04T09:00Z --delay 1s
            2 | --ttl 0 leaves no time | queue push q a --ttl 0
            2 | --group takes 1 to 255 bytes | queue push q a --group=
            2 | such as 100/s | queue set q --rate 100
            2 | such as 100/s | queue set q --rate 5/2d
            2 | to deliver nothing, pause the queue | queue set q --rate 0/s
            2 | --max-attempts is a number from 1 to 2147483647, or none | queue set q --max-deliveries -1
            2 | --max-attempts is a number from 1 to 2147483647, or none | queue set q --max-attempts 2147483648
            2 | --count: '1,5' is not an int | queue pop q --count 1,5
            2 | not 10001 | queue pop q --count 10,001
            2 | write --delay 1,440min or | queue push q --delay 1,440 min
            2 | --max-items: 'many' is not a whole number or 'none' | queue set q --max-items many
            2 | --max-bytes is a number from 1 upwards, or none, not -1 | queue set q --max-bytes -1
            2 | --max-leased is a number from 1 to 1000000 | queue set q --max-leased -1
            2 | --max-leased is a number from 1 to 1000000 | queue set q --max-leased 1000001
            2 | a time to live is at most 366 days | queue push q a --ttl 400d
            2 | 'failed' is not a state; use ready, leased, delayed, retrying, dead, done or cancelled | queue items q --state failed
            2 | give one id | queue status q
            2 | give one id | queue status q 1-0 1-1
            2 | is a lease | queue status q 1-0-1
            2 | 'none' turns it off | queue set q --keep-done always
            2 | at most 366 days | queue set q --keep-done 367d
            2 | --replace goes with --unique KEY | queue push q x --replace
            2 | --same-batch goes with --to | work q --same-batch -- cat
            2 | --then LABEL JOB | batch open b
            2 | --then LABEL JOB | batch open b --then q x --then r y
            2 | --then | batch open b --then q
            2 | 1 ms to 366 days | batch open b --then q x --within 0
            2 | cannot be its own parent | batch open b --then q x --batch b
            2 | --ttl 0 leaves no time | schedule add s --every 1m q x --ttl 0
            2 | the cluster sets the attributes | schedule add s --every 1m q x --attr schedule=other
            2 | --count is 0; it must be at least 1 | queue items q --count 0
            2 | leave out --group, --state, --count and --match | queue items q 1-0 --state dead
            2 | --group takes 1 to 255 bytes | queue purge q --yes --group=
            2 | --group goes with --all | queue retry q 1-0 --group a
            2 | --same-group goes with --to | work q --same-group -- true
            2 | 'first' is not an item id; one looks like 3-1042 | queue delete q first
            2 | '3-1042-1' is a lease, not an item id | queue retry q 3-1042-1
            2 | which item? | queue delete q
            2 | or --all for all dead letters | queue retry q
            2 | ids and --all are given | queue retry q 1-0 --all
            2 | name a queue and one key | queue forget-key q
            2 | give one lease, name and value | queue checkpoint q 1-0-1 row
            2 | JSON | queue checkpoint q 1-0-1 file b.csv
            2 | ftq. | queue checkpoint q 1-0-1 ftq.progress 1
            2 | one or two numbers | queue progress q 1-0-1
            2 | DONE is '0.5'; give a whole number | queue progress q 1-0-1 0.5
            2 | TOTAL is '-1' | queue progress q 1-0-1 5 -1
            2 | which item? | queue cancel q
            2 | use 'ftq queue purge LABEL' | queue cancel q --all
            2 | did you mean 'cancel'? | queue abort q 1-0
            2 | or --every, such as --every 5m | schedule add s q x
            2 | such as '0 9 * * MON-FRI' | schedule add s --cron daily q x
            2 | --every has no time zone | schedule add s --every 1d --zone UTC q x
            2 | 1 second to 366 days | schedule add s --every 10ms q x
            2 | such as daily-report | schedule remove a/b
            2 | such as daily-report | schedule pause a/b
            2 | such as daily-report | schedule run a/b
            2 | use one of them | queue set q --drop-expired --keep-expired
            2 | which queue? | queue size --connect h:1
            2 | are given; use only one of them | queue size q --id 1 --connect h:1
            2 | one pop takes 1 to 10000 items, not 0 | queue pop q --count 0 --connect h:1
            2 | 'h' is not an address; one looks like 127.0.0.1:7201 | queue list --connect h
            2 | add --yes | queue purge q --connect h:1
            2 | 'ftq chat' has no command 'snd'; did you mean 'send'? | chat snd bob hi
            2 | 'ftq' has no command 'login'; did you mean 'chat login'? | login alice
            2 | a password is not accepted on the command line | chat create alice hunter2
            2 | a password is not accepted on the command line | chat login alice --password hunter2
            2 | a password is not accepted on the command line | chat whoami --password=hunter2
            2 | a user name has at least one character | chat send '' hi
            2 | starts nor ends with a space | chat whoami --as 'alice '
            2 | NAME is missing; see | chat open
            2 | nothing to send: give a text | chat send bob
            2 | a text and --file are given; use only one of them | chat send bob hi --file x
            7 | no.txt: no such file or directory | chat send bob --file no.txt
            7 | is a directory, not a file | chat create bob --password-file ..
            2 | there is no terminal to prompt for a password | chat create bob --ask-password
            2 | --count 0: at least one message | chat read --count 0
            2 | in a script, 'chat login', 'chat send' | -e 'chat open alice'
            5 | nobody is logged in | chat whoami --connect h:1
            5 | nobody is logged in | chat send bob hi --connect h:1
            7 | no cluster is chosen: start one with 'ftq local start' | chat list
            2 | -e and -f cannot be given together | -e version -f x
            2 | 'ftq queue' has no command 'x' | help queue x
            2 | --clients is 1 to 10000, not 0 | bench queue --clients 0 --connect h:1
            2 | --interval 50ms is too short; 100ms | top --interval 50ms --connect h:1
            2 | --interval 120m is too long; 1h | top --interval 2h --connect h:1
            2 | 'fast' is not a duration; one looks like | top --interval fast
            2 | --count 0: at least one sample | top --count 0 --connect h:1
            2 | 'many' is not an int | top --count many
            2 | 'colour' is not a sort order; use busy | top --sort colour --connect h:1
            2 | unexpected argument 'x' for 'ftq top' | top x
            2 | has no option '--intervall'; did you mean '--interval'? | top --intervall 1s
            7 | no cluster is chosen: start one with 'ftq local start' | top --count 1
            2 | 'ftq' has no command 'statsu'; did you mean 'status'? | statsu
            2 | 'ftq' has no command 'QPUSH'; did you mean 'qPush'? | QPUSH 1 2
            2 | 'ftq' has no command 'list'; did you mean 'queue list' or 'chat list'? | list
            2 | 'spin' is not an operation | bench queue --operation spin --connect h:1
            2 | a local cluster has 1 to 9 nodes, not 0 | local start --nodes 0
            2 | --config=FILE is missing; see | node start --id n1
            2 | is not a node id | node start --config no.yaml --id x1
            2 | 'ftq' has no command ''; see 'ftq --help' | ''
            2 | 'ftq' has no option '--nosuch'; see 'ftq --help' | --nosuch
            2 | --connect needs a value: HOST:PORT,…; see | --connect
            2 | --output needs a value: FORMAT; see | -o
            2 | unexpected argument '3' for 'ftq qPush' | qPush 1 2 3
            2 | 'one' is not an int | qPush one 2
            2 | 'x' is not a size; one looks like 4096, 64KiB or 10MB | queue limits --max-bytes x
            2 | write --delay 10min or --delay '10 min', or --delay 10s if | queue push q job --delay 10 min
            2 | write --ttl 2h or --ttl '2 h' | queue push q --ttl=2 h job
            2 | write --for 24hours | queue push --id 1 --key k --for 24 hours job
            2 | write --lease 5m | queue take q --lease 5 m
            2 | write --every 5min | schedule add s q --every 5 min
            2 | write --max-bytes 10MB | queue set q --max-bytes 10 MB
            2 | write --seconds 2min | bench queue --seconds 2 min
            2 | write --backoff 1..10min | work q --backoff 1..10 min -- true
            2 | --size is 0 to 1048576, not 2097152 | bench queue --size 2MiB
            2 | '36h' is not a whole number of days | cert init --cluster x --days 36h --dir /nowhere
            2 | a label has 1 to 255 bytes of UTF-8, this one has 0 | queue create ''
            2 | '99999999999h' is not a duration | queue pop q --wait 99999999999h
            2 | '-1s' is not a duration; one looks like | queue pop q --wait=-1s
            2 | has no option '-1s' | queue pop q -1s
            2 | '0s' is too short; 1ms is the shortest | queue list --deadline 0s
            2 | --connect: '' is not an address | queue list --connect ,,
            2 | 'soon' is not a duration | queue list --deadline soon
            2 | --connect: '127.0.0.1:99999' is not an address | queue list --connect 127.0.0.1:99999
            2 | --connect: '' is not an address | queue list --connect ''
            2 | -n 0: at least one line | local logs n1 -n 0
            2 | NODE is missing; see | local kill
            2 | NODE is missing; see | local isolate
            2 | --only: 'x' is not a node id | queue size q --only x
            2 | --only needs a Raft cluster | queue size q --only 1 --connect udp://h:1
            2 | no command to watch was given; for example: watch 2 status | watch 1
            2 | a pause of 1ms is too short; 100ms is the shortest | watch 1ms status
            2 | watch runs until Ctrl-C, which needs a terminal; give --count N here | watch status
            2 | --count 0: must be at least 1 | watch --count 0 status
            2 | watch cannot watch itself | watch watch status
            2 | 'ftq' has no command 'nosuch' | watch --count 1 nosuch
            2 | timing works only in the shell and in scripts | timing on
            2 | timing is on or off, not 'maybe' | -e 'timing maybe'
            2 | --seconds is at least 1, not 0 | bench queue --seconds 0 --connect h:1
            2 | --outstanding is 1 to 256, not 257 | bench queue --outstanding 257
            2 | --size is 0 to 1048576, not 2000000 | bench queue --size 2000000
            7 | no.txt: no such file or directory | queue push q --file no.txt
            7 | no.ftqb: no such file or directory | backup verify no.ftqb
            7 | ..: is a directory, not a file | backup verify ..
            7 | pom.xml: is not a backup of FTQueue | backup verify pom.xml
            7 | pom.xml: is not a backup of FTQueue | local start --from pom.xml
            7 | no node n7, only n1 | backup restore pom.xml --config ../conf/raft-3.yaml --id 7
            7 | pom.xml already exists; add --force | backup create pom.xml --connect h:1
            2 | --keep is at least 1, not 0 | backup create . --keep 0 --connect h:1
            7 | no directory pom.xml to write to | backup create pom.xml --keep 2 --connect h:1
            2 | --paused is for a restore | local start --paused
            2 | --no-paused is for a restore | local start --no-paused
            2 | contradict each other | recover . --paused --no-paused
            2 | --all takes neither a queue | queue resume jobs --all
            2 | --except needs --all | queue resume --except jobs
            7 | /no to write to | backup create no/x.ftqb --connect h:1
            7 | no cluster is chosen: start one with 'ftq local start' | backup create x.ftqb
            2 | DIR is missing; see | recover
            7 | .. is not the data directory of a node: it has no node.json | recover ..
            7 | no.yaml: no such file | node start --config no.yaml --id n1
            7 | no.yaml: no such file; 'ftq config example' prints one | config check no.yaml
            7 | no.yaml: no such file | config show --config no.yaml
            7 | is a directory, not a file | config check ..
            7 | distribution.xml:1: the file must be a mapping with the keys cluster, data | config check src/assembly/distribution.xml
            7 | /raft-3.yaml has no node n7, only n1, n2, n3 | node start --config ../conf/raft-3.yaml --id 7
            7 | n1 would listen on 0.0.0.0, beyond this machine | node start --config ../conf/raft-3.yaml --id n1 --set nodes.n1.bind=0.0.0.0
            7 | add --insecure if only machines that you trust | node start --config ../conf/raft-3.yaml --id n1 --set nodes.n1.host=10.0.0.5
            7 | --set raft.timeout: unknown key; known keys are raft. | node start --config ../conf/raft-3.yaml --id n1 --set raft.timeout=5
            7 | --set entriesInFlight: unknown key; did you mean | config show ../conf/raft-3.yaml --set entriesInFlight=2
            7 | --set nodes: unknown key | config check ../conf/raft-3.yaml --set nodes=5
            2 | --set needs a value: KEY=VALUE; see | config show ../conf/raft-3.yaml --set
            2 | give exactly one configuration file, as an argument or with --config FILE | config check
            2 | give exactly one configuration file | config show a.yaml --config b.yaml
            2 | an example has 1 to 9 nodes, not 0 | config example --nodes 0
            2 | 'ftq config' has no command 'validate' | config validate x
            2 | for which cluster? --cluster NAME, or --config FILE | cert init
            2 | --cluster must be 1 to 64 letters, digits, - or _, not 'a b' | cert init --cluster 'a b'
            2 | ../conf/raft-3.yaml is of cluster demo, not x | cert init --cluster x --config ../conf/raft-3.yaml
            2 | --days is 1 to 36500, not 0 | cert init --cluster x --days 0 --dir /nowhere
            2 | for which cluster? --cluster NAME, or --config FILE | cert node 1 --request
            2 | which node? n1 for example, or all of --config FILE | cert node
            2 | 'x' is not a node id | cert node x
            2 | --host is for one node, and these are 2 | cert node 1 2 --host h
            7 | there is no CA in certs; 'ftq cert init' makes one | cert node 1
            2 | a client cannot be called 'n1': that name is reserved for a node or the CA | cert client n1
            2 | a client's name is also its file name: 'a/b' must not | cert client a/b
            2 | a client's name has 1 to 64 characters, not none | cert client ''
            2 | NAME is missing; see | cert client
            7 | there is no directory certs; 'ftq cert init' makes one | cert show
            7 | there is no directory certs; 'ftq cert init' makes one | cert renew
            7 | pom.xml holds no certificate | cert show pom.xml
            7 | there is no file no.pem | cert show no.pem
            7 | pom.xml: it holds no private key | cert renew pom.xml
            2 | DIR is missing; see | log verify
            7 | nowhere is not the data directory of a node: it does not exist | log verify nowhere
            7 | is not the data directory of a node: it has no node.json | log dump .
            2 | DIR is missing; see | log repair
            7 | nowhere is not the data directory of a node: it does not exist | log repair nowhere --yes
            2 | --from -1: entries are counted from 0 | log dump . --from -1
            2 | --count 0: at least one entry | log dump . --count 0
            2 | --id names a node of a file; add --config FILE | doctor --id n1 --connect h:1
            2 | is not a node id | doctor --config no.yaml --id x1
            2 | 'ftq doctor' has no option '--conf'; did you mean '--config'? | doctor --conf x
            2 | 'h' is not an address | doctor --connect h
            7 | there is no cluster in /nowhere | doctor --dir /nowhere
            2 | there is completion for bash and zsh, not for 'fish' | completion fish
            2 | SHELL is missing; see | completion
            2 | see 'ftq help complete-words' | complete-words bash -- ftq
            2 | the archive is a zip file; let the name of 'x.tar.gz' end | support-dump --out x.tar.gz
            2 | chat is a right on the whole cluster; name it alone | access grant ann chat,push jobs
            2 | chat is a right on the whole cluster; name it alone | access revoke ann chat jobs
            2 | there are read, push, take, manage, admin, declare, backup, monitor, chat | access grant ann talk
            2 | backup is a right on the whole cluster, not on 'a' | access grant ann backup a
            7 | an invitation needs TLS | invite ann --role admin --out ann.context --connect 127.0.0.1:1
            2 | is not a mode of chat; there are on, open and off | access chat shut
            2 | --log-lines is 1 to 100000, not 0 | support-dump --log-lines 0
            7 | there is no directory nowhere to write to | support-dump --out nowhere/x.zip
            7 | there is no cluster in /nowhere | support-dump --dir /nowhere
            7 | /raft-3.yaml describes a Raft cluster; 'ftq node start' | sequencer start --config ../conf/raft-3.yaml --id 0
            7 | /sequencer-3.yaml describes a sequencer group | node start --config ../conf/sequencer-3.yaml --id 1
            7 | there is no member 3: the ids of 3 members are 0 to 2 | sequencer start --config ../conf/sequencer-3.yaml --id 3
            2 | 'n1' is not a member id; members are 0, 1, 2 and so on | sequencer start --config ../conf/sequencer-3.yaml --id n1
            2 | '-1' is not a member id | sequencer start --config ../conf/sequencer-3.yaml --id=-1
            2 | --id=MEMBER is missing; see | sequencer start --config ../conf/sequencer-3.yaml
            2 | no group is given: use --config FILE, or --members | sequencer start --id 0
            2 | no group is given | sequencer start --config ../conf/sequencer-3.yaml --id 0 --members h:1
            2 | --port is for a group that grows | sequencer start --config ../conf/sequencer-3.yaml --id 0 --port 9
            2 | --join needs --port | sequencer start --id 1 --join h:1
            2 | a port is a number from 1 to 65535, not 0 | sequencer start --id 0 --port 0
            2 | leave out --join | sequencer start --id 0 --port 9 --join h:1
            2 | member 1 joins one: add --join | sequencer start --id 1 --port 9
            2 | --strict is only for the member | sequencer start --id=1 --port=9 --join=h:1 --strict
            7 | member 0 would listen on 10.0.0.1 | sequencer start --id 0 --port 9 --host 10.0.0.1
            2 | --strict goes with --members; use --set to override | sequencer start --config ../conf/sequencer-3.yaml --id 0 --strict
            2 | --datagram goes with --members | sequencer start --config ../conf/sequencer-3.yaml --id 0 --datagram 60000
            2 | --group goes with --members | sequencer start --config ../conf/sequencer-3.yaml --id 0 --group g
            2 | a datagram has 512 to 60000 bytes, not 9 | sequencer start --id 0 --members h:1 --datagram=9
            2 | 'h' is not an address | sequencer start --id 0 --members h
            2 | --members names h:1 twice | sequencer start --id 0 --members h:1,h:1
            7 | member 0 would listen on 10.0.0.1, beyond | sequencer start --id 0 --members 10.0.0.1:1
            7 | add --insecure if only machines | sequencer start --config ../conf/sequencer-3.yaml --id 0 --set members.0.bind=0.0.0.0
            7 | --set members.9.port: unknown key | sequencer start --config ../conf/sequencer-3.yaml --id 0 --set members.9.port=1
            2 | '11' is not a fraction; write a tenth as 0.1 or 10% | sequencer start --config ../conf/sequencer-3.yaml --id 0 --loss 11
            2 | 'most' is not a fraction | sequencer start --config ../conf/sequencer-3.yaml --id 0 --duplicate most
            2 | '5-20' is not a range of milliseconds; one looks like 5..20 | sequencer start --config ../conf/sequencer-3.yaml --delay 5-20
            2 | the smaller number first, not 20 to 5 | sequencer start --config ../conf/sequencer-3.yaml --delay 20..5
            2 | 'up' is not a direction; use in, out or both | sequencer start --config ../conf/sequencer-3.yaml --direction up
            2 | --seed has no effect by itself; add --loss | sequencer start --config ../conf/sequencer-3.yaml --id 0 --seed 7
            2 | a local group has 1 to 9 members, not 0 | sequencer local start --members 0
            7 | there is no sequencer group in /nowhere | sequencer local stop --dir /nowhere
            2 | and 127.0.0.1:1 is a Raft cluster | sequencer status --connect 127.0.0.1:1
            2 | 'ftq sequencer' has no command 'stat'; did you mean 'start'? | sequencer stat
            2 | chat needs a Raft cluster, and udp://h:1 is | chat list --connect udp://h:1
            2 | chat needs a Raft cluster | chat send bob hi --as al --connect udp://h:1
            2 | chat needs a Raft cluster | chat login al --connect udp://h:1
            2 | 'cluster status' needs a Raft cluster | cluster status --connect udp://h:1
            2 | 'cluster health' needs a Raft cluster | cluster health --connect udp://h:1
            2 | 'ftq sequencer status --connect udp://h:1,h:2' shows its | cluster members --connect udp://h:1,h:2
            2 | 'top' needs a Raft cluster | top --count 1 --connect udp://h:1
            2 | this command needs a Raft cluster | doctor --connect udp://h:1
            2 | this command needs a Raft cluster | support-dump --connect udp://h:1
            2 | 'udp://h' is not an address | queue list --connect udp://h
            2 | 'http://h:1' is not an address | queue list --connect http://h:1
            2 | mixes a Raft cluster and a sequencer group | status --connect h:1,udp://h:2
            2 | 'ftq clocks' has no command 'rnu'; did you mean 'run'? | clocks rnu
            2 | --rates is a whole number from 1 to 1000000, not '0' | clocks run --rates 1,0
            2 | --rates is one rate for each of 2 to 26 machines | clocks run --rates 6
            2 | --machines is a whole number from 2 to 26, not '1' | clocks run --machines 1
            2 | --die is a whole number from 4 to 1000000, not '3' | clocks run --die 3
            2 | --rate-range is a range such as 1..6 | clocks run --rate-range 1-6
            2 | --wait: '0s' is too short | clocks run --wait 0s
            2 | --port is the first of 3 ports up to 65535 | clocks run --port 65534
            7 | src is not empty; --out names | clocks run --out src --force
            7 | pom.xml: is a file, not a directory | clocks run --out pom.xml
            7 | no.yaml: no such file | clocks run --config no.yaml
            7 | /raft-3.yaml: unknown key 'cluster' | clocks run --config ../conf/raft-3.yaml
            2 | so they are random; use --rate-range, not | clocks experiment --rates 1,2
            2 | --small-die is a whole number from 4 | clocks experiment --small-die 3
            2 | --dice are at least 4, not 3 | clocks sweep --dice 3
            2 | '6-1' is not a list of numbers such as 1,2,4 or 1..6 | clocks sweep --dice 6-1
            2 | a sweep needs at least 2 runs of 4 seconds | clocks sweep --runs 1
            7 | nowhere: no such directory; 'ftq clocks run' makes one | clocks report nowhere
            7 | src holds no run: there is no run.yaml | clocks report src
            2 | which data centre is this? --dc 1, 2, 3 | causal start --config ../conf/causal-3.yaml
            2 | there is no data centre 4; there are 1 to 3 | causal start --config ../conf/causal-3.yaml --dc 4
            2 | 'one' is not a data centre; there are 1 to 3 | causal start --config ../conf/causal-3.yaml --dc one
            2 | --config=FILE is missing; see | causal start --dc 1
            7 | describes a sequencer group | causal start --config ../conf/sequencer-3.yaml --dc 1
            7 | describes causal data centres; 'ftq causal start' | sequencer start --config ../conf/causal-3.yaml --id 0
            7 | data centre 1 would listen on 0.0.0.0 | causal start --config ../conf/causal-3.yaml --dc 1 --set dataCentres.1.bind=0.0.0.0
            2 | a local run has 1 to 9 data centres, not 0 | causal local start --data-centres 0
            2 | '5' is not a delay; one looks like 250ms | causal local start --delay 1-3=5
            2 | '5q' is not a delay; one looks like | causal local start --delay 5q
            2 | there is no data centre 4 | causal local start --delay 1-4=5s
            2 | not from 2 to 2 | causal local start --delay 2-2=5s
            7 | there are no data centres in /nowhere | causal local stop --dir /nowhere
            2 | --connect is for queues and chat | causal status --connect h:1
            2 | --set goes with --config | causal status --set seed=1
            2 | which client? For example: ftq causal client alice | causal client --config ../conf/causal-3.yaml
            2 | where is 'carol' at home? --home 1, 2, 3 | causal client carol --config ../conf/causal-3.yaml
            2 | a client's name has at least one letter | causal client '' --config ../conf/causal-3.yaml
            2 | there is no data centre 9 | causal client bob --home 9 --config ../conf/causal-3.yaml
            2 | there is no command 'raed' for a client | causal client bob raed --config ../conf/causal-3.yaml
            2 | 'wait' takes 1 to 3600 seconds, not '0' | causal client bob wait 0
            2 | 'put' takes a key and a value | causal client bob lost put mood
            2 | commands and -f are given | causal client bob lost -f x
            2 | in a script, put its commands | -e 'causal client bob --config ../conf/causal-3.yaml'
            2 | in a script, put its commands | -e 'causal client bob -f - --config ../conf/causal-3.yaml'
            2 | not from 1 to 1 | causal link 1 1 cut --config ../conf/causal-3.yaml
            2 | a link has two ends | causal link 1 --config ../conf/causal-3.yaml
            2 | 'slow' cannot be done to a link | causal link 1 2 slow 5s --config ../conf/causal-3.yaml
            2 | how long? For example | causal link 1 2 delay --config ../conf/causal-3.yaml
            2 | the smaller bound first | causal link 1 2 delay 5s..1s --config ../conf/causal-3.yaml
            2 | only 'delay' takes one | causal link 1 2 cut 5s --config ../conf/causal-3.yaml
            7 | /nowhere: there is no such directory | causal check /nowhere
            7 | there is no record.jsonl of a data centre in .. | causal check ..
            2 | DIR and --dir are given | causal diagram x --dir y
            2 | did you mean 'client'? | causal clinet alice
            7 | no.ftq: no such file | -f no.ftq
            7 | there is no cluster in /nowhere | local status --dir /nowhere
            7 | there is no cluster in /nowhere | queue list --dir /nowhere
            7 | no cluster is chosen: start one with 'ftq local start' | queue list
            """;

    static Stream<Arguments> badInputs() {
        Stream<Arguments> lines = BAD_INPUTS.lines().map(line -> {
            String[] parts = line.split(" \\| ", 3);
            return bad(Integer.parseInt(parts[0]), parts[1], words(parts[2]));
        });
        return Stream.concat(
                lines,
                Stream.of(
                        bad(2, "a label has 1 to 255 bytes", "queue", "create", "x".repeat(256)),
                        bad(2, "a user name has no '|'", "chat", "create", "a|b"),
                        bad(
                                2,
                                "a message has 1 to 65536 bytes of UTF-8, not 65537",
                                "chat",
                                "send",
                                "bob",
                                "x".repeat(65_537)),
                        bad(2, "a pattern has at most 256 characters", "chat", "list", "x".repeat(257)),
                        bad(2, "-e, line 1: the ' in column 6 is not closed", "-e", "help 'x"),
                        bad(2, "an argument is not UTF-8 text", "queue", "push", "q", "\uFFFD"),
                        bad(7, "there is no sequencer group in ", "sequencer", "local", "status"),
                        bad(7, "there are no data centres in ", "causal", "status")));
    }

    private static String[] words(String line) {
        return Pattern.compile("'([^']*)'|\\S+")
                .matcher(line)
                .results()
                .map(word -> word.group(1) != null ? word.group(1) : word.group())
                .toArray(String[]::new);
    }

    private static Arguments bad(int code, String message, String... arguments) {
        return Arguments.of(List.of(arguments), code, message);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badInputs")
    void isToldInOneLine(List<String> arguments, int code, String message) {
        TestEnvironment world = new TestEnvironment(state);
        int actual = FtqRoot.run(world.build(), arguments);
        assertThat(world.err()).startsWith("ftq: ").contains(message);
        if (!message.contains("no such file")) {
            assertThat(world.err().lines()).hasSize(1);
        }
        assertThat(world.err()).doesNotContain(" at org.");
        assertThat(world.out()).isEmpty();
        assertThat(actual).isEqualTo(code);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "queue push q -- -",
                "queue push q -- '{a:1}' < x",
                "queue push q '{\"a\":1}' {} {name}",
                "queue push q --attr a=1 --delay 1h -- b=2 30m",
                "queue set q --rate 0.5/s --max-leased none --keep-done 0",
                "group set --rate 1/s -- q -"
            })
    void whatARefusalProposesIsAccepted(String line) {
        TestEnvironment world = new TestEnvironment(state);
        assertThat(world.run("--check", "-e", line)).as(world.err()).isZero();
        assertThat(world.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-o json queue nack",
                "queue pop q --count abc --output=json",
                "queue size q -ojson",
                "-o json -e 'echo; queue size q'",
                "-e 'queue size q -o json'",
                "-o json -e 'queue push q < x'",
                "-o json expect 3 -- echo 4"
            })
    void withJsonAnErrorIsOneObject(String line) {
        TestEnvironment world = new TestEnvironment(state);
        int code = world.run(words(line));
        assertThat(world.err())
                .hasLineCount(1)
                .startsWith("{\"error\":\"")
                .contains("\"exitCode\":" + code + ",")
                .endsWith("}\n");
        assertThat(world.err().contains(",\"place\":\"-e, line 1")).isEqualTo(line.contains(";") || line.contains("<"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"@", "queue pop q --@", "queue push q a --delay @", "queue size q @", "-e --@", "-o json @"})
    void anErrorCutsLongInputAndKeepsItsRemedy(String line) {
        for (String input : List.of("x".repeat(100_000), "x\uD83D\uDE00 ".repeat(30_000))) {
            TestEnvironment world = new TestEnvironment(state);
            assertThat(world.run(Stream.of(words(line))
                            .map(word -> word.replace("@", input))
                            .toArray(String[]::new)))
                    .isEqualTo(2);
            assertThat(world.err()).hasLineCount(1).hasSizeLessThan(1_000).contains("; ");
        }
    }

    @Test
    void nestingHasALimit() {
        TestEnvironment world = new TestEnvironment(state);
        assertThat(world.run("-e", "expect -- ".repeat(16) + "echo")).isZero();
        assertThat(world.run("-e", "expect -- ".repeat(2_000) + "echo")).isEqualTo(2);
        assertThat(world.err()).isEqualTo("ftq: expect and watch can be nested at most 16 deep\n");
    }

    @Test
    void debugShowsWhere() {
        TestEnvironment world = new TestEnvironment(state);
        world.run("queue", "list", "--debug");
        assertThat(world.err()).contains("    at org.ftqueue.shell.");
    }

    @Test
    void aGroupAloneShowsItsCommands() {
        TestEnvironment world = new TestEnvironment(state);
        assertThat(world.run("queue")).isEqualTo(2);
        assertThat(world.err()).contains("create", "destroy");
        assertThat(world.out()).isEmpty();
    }
}
