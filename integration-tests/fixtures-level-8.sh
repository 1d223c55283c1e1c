# Part of 'fixtures'. Stores the features of level 8 beside those of level 7 in the cluster 'serials', under names that begin with $1, and
# prints questions about them. No answer may depend on the date on which it is asked.
# shellcheck shell=bash

# A paused schedule, a message with a delay of a day, and a message that is hidden for a day.
fillWaits() {
  local p=$1 url='"QueueUrl":"'$1'-waits"' receipt
  sqs serials "AmazonSQS.CreateQueue {\"QueueName\":\"$p-waits\"}" >/dev/null
  inSerials schedule add "$p.held" --cron '0 9 29 FEB *' "$p-waits" leap >/dev/null
  inSerials schedule pause "$p.held" >/dev/null
  sqs serials "AmazonSQS.SendMessage {$url,\"MessageBody\":\"delayed\",\"DelaySeconds\":86400}" >/dev/null
  sqs serials "AmazonSQS.SendMessage {$url,\"MessageBody\":\"hidden\"}" >/dev/null
  receipt=$(sqs serials "AmazonSQS.ReceiveMessage {$url}" | grep -oE '"ReceiptHandle":"[^"]*"')
  sqs serials "AmazonSQS.ChangeMessageVisibility {$url,$receipt,\"VisibilityTimeout\":86400}" >/dev/null
  cat <<END
schedule list
schedule resume $p.held
AmazonSQS.GetQueueAttributes {$url,"AttributeNames":["ApproximateNumberOfMessagesDelayed","ApproximateNumberOfMessagesNotVisible"]}
END
}

fillLevel8() {
  fillLevel7 "$1"
  fillWaits "$1"
}
