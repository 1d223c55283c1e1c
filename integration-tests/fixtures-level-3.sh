# Part of 'fixtures'. Each function stores one feature of level 3 in the cluster 'records', under names that begin with $1, and prints
# questions about it. No answer may depend on the date on which it is asked.
# shellcheck shell=bash disable=SC2154

records() { ftq --dir records "$@"; }
recordsLease() { records queue take "$@" --lease 168h --name worker -o plain | cut -f 1; }

fillRecords() {
  local p=$1 leases
  records -f - >/dev/null <<END
queue create $p.records
queue create $p.paused
queue create $p.dated
queue set $p.records --max-items 100 --max-bytes 100000 --drop-expired
queue push $p.records held failed uncounted dead deleted --attr kind=photo --attr 'note=Grüße 🎈'
queue push $p.records expiring --ttl 8000h
queue push $p.paused waiting
queue pause $p.paused
queue push $p.dated later --at $(date -u -d '+300 days' +%FT%TZ)
END
  mapfile -t leases < <(recordsLease "$p.records" --count 5)
  records -f - >/dev/null <<END
queue release $p.records ${leases[1]} --reason 'disk full'
queue release $p.records ${leases[2]} --uncounted
queue reject $p.records ${leases[3]} --reason 'no photo'
queue release $p.records ${leases[4]}
queue delete $p.records ${leases[4]%-*}
END
  cat <<END
queue show $p.records
queue items $p.records
queue items $p.records --state dead
queue ack $p.records ${leases[0]}
queue take $p.records --count 10
queue retry $p.records --all
queue pop $p.records
queue take $p.paused
queue resume $p.paused
queue take $p.paused
queue purge $p.dated --yes
END
}

fillGroups() {
  local p=$1
  records -f - >/dev/null <<END
queue create $p.groups
queue set $p.groups --rate 1000/s --max-leased 2
queue push $p.groups opened paid closed --group ann
queue push $p.groups opened paid --group 'Ömer 🎈'
queue push $p.groups single
END
  cat <<END
queue show $p.groups
queue set $p.groups --rate none
queue take $p.groups --count 10
queue take $p.groups
queue ack $p.groups $(recordsLease "$p.groups")
queue take $p.groups --count 10
END
}

fillSchedules() {
  local p=$1
  records -e "queue create $p.ticks; schedule add $p.every --every 1s $p.ticks tick" >/dev/null
  until [ "$(records queue size "$p.ticks")" -gt 0 ]; do :; done
  records -f - >/dev/null <<END
schedule add $p.every --replace --every 366d $p.ticks tock
schedule add $p.cron --cron '0 9 29 FEB *' --zone Europe/Berlin $p.ticks 'leap 🎈'
END
  printf '%s\n' 'schedule list' "queue take $p.ticks"
}

fillSqs() {
  local p=$1 line receipt
  local url='"QueueUrl":"http://127.0.0.1/000000000000/'$p arn=arn:aws:sqs:us-east-1:000000000000:$p
  local all='"MaxNumberOfMessages":10,"MessageAttributeNames":["All"],"AttributeNames":["SentTimestamp","ApproximateReceiveCount","MessageGroupId","SequenceNumber"]'
  while IFS= read -r line; do sqs records "$line" >/dev/null; done <<END
AmazonSQS.CreateQueue {"QueueName":"$p-dead"}
AmazonSQS.CreateQueue {"QueueName":"$p-sqs","tags":{"team":"billing"},"Attributes":{"VisibilityTimeout":"43200","MessageRetentionPeriod":"1209600","RedrivePolicy":"{\"deadLetterTargetArn\":\"$arn-dead\",\"maxReceiveCount\":3}"}}
AmazonSQS.CreateQueue {"QueueName":"$p.fifo","Attributes":{"FifoQueue":"true","ContentBasedDeduplication":"true"}}
AmazonSQS.SendMessage {$url-sqs","MessageBody":"received"}
AmazonSQS.SendMessage {$url-sqs","MessageBody":"Grüße 🎈","MessageAttributes":{"size":{"DataType":"Number","StringValue":"7"},"raw":{"DataType":"Binary","BinaryValue":"AAH/"}}}
AmazonSQS.SendMessage {$url-dead","MessageBody":"moved"}
AmazonSQS.StartMessageMoveTask {"SourceArn":"$arn-dead","DestinationArn":"$arn-sqs"}
AmazonSQS.SendMessage {$url.fifo","MessageBody":"first","MessageGroupId":"ann"}
AmazonSQS.SendMessage {$url.fifo","MessageBody":"second","MessageGroupId":"ann"}
END
  receipt=$(sqs records "AmazonSQS.ReceiveMessage {$url-sqs\"}" | grep -oE '"ReceiptHandle":"[^"]*"')
  cat <<END
AmazonSQS.GetQueueAttributes {$url-sqs","AttributeNames":["All"]}
AmazonSQS.GetQueueAttributes {$url.fifo","AttributeNames":["All"]}
AmazonSQS.ListQueueTags {$url-sqs"}
AmazonSQS.ListMessageMoveTasks {"SourceArn":"$arn-dead"}
AmazonSQS.ReceiveMessage {$url-sqs",$all}
AmazonSQS.ChangeMessageVisibility {$url-sqs",$receipt,"VisibilityTimeout":0}
AmazonSQS.ReceiveMessage {$url.fifo",$all}
END
}

# Pushes more than the item memory to a new queue $1, with further options.
pushLarge() {
  printf '%0100000d\n' {1..8} >"$work/items"
  records -e "queue create $1; queue push $* --file $work/items" >/dev/null
}

# Pops $2 items singly, since the length of a batch depends on how many items are loaded.
askLarge() {
  for _ in $(seq "$2"); do printf 'queue pop %s -o plain; ' "$1"; done
  echo "queue size $1 -o plain"
}

# Bodies of leased items, and items behind their group. Not for the log: takes leave unused chunks, which cause a snapshot.
fillChunksOfTakes() {
  local p=$1
  pushLarge "$p.leased"
  echo "queue release $p.leased $(recordsLease "$p.leased" --count 8 | xargs)"
  askLarge "$p.leased" 8
  pushLarge "$p.grouped" --group ann
  echo "queue ack $p.grouped $(recordsLease "$p.grouped" --count 8)"
  askLarge "$p.grouped" 7
}

fillLevel3() {
  [ "$1" = log ] || fillChunksOfTakes "$1"
  pushLarge "$1.ready" --attr kind=large
  askLarge "$1.ready" 8
  fillRecords "$1"
  fillGroups "$1"
  fillSchedules "$1"
  fillSqs "$1"
}
