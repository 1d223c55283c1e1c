"""Every action of SQS through Debian's boto3, against the endpoint in AWS_ENDPOINT_URL. SqsClientsIT runs it."""

import hashlib
import json
import os
import unittest
from urllib.parse import urlencode
from urllib.request import urlopen
from xml.etree import ElementTree

import boto3
from botocore.exceptions import ClientError

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
MARKUP = "</Body>&amp; ]]> \"'+%20=\r\n\t größer 😀"

sqs = boto3.client("sqs", endpoint_url=ENDPOINT)
called = set()
sqs.meta.events.register("before-call.sqs", lambda model, **_: called.add(model.name))


def create(name, **attributes):
    return sqs.create_queue(QueueName=f"boto-{name}", Attributes={"VisibilityTimeout": "1800", **attributes})["QueueUrl"]


def attribute(url, name):
    return sqs.get_queue_attributes(QueueUrl=url, AttributeNames=[name])["Attributes"][name]


def receive(url):
    return sqs.receive_message(
        QueueUrl=url, MaxNumberOfMessages=10, WaitTimeSeconds=20, AttributeNames=["All"], MessageAttributeNames=["All"]
    )["Messages"]


def redrive_policy(dead):
    return json.dumps({"deadLetterTargetArn": attribute(dead, "QueueArn"), "maxReceiveCount": 1})


def post(action, **fields):
    """Calls an action that is newer than this boto3; returns the XML element of its result."""
    called.add(action)
    with urlopen(ENDPOINT, urlencode({"Action": action, **fields}).encode(), timeout=60) as response:
        return ElementTree.parse(response).find(f"{{*}}{action}Result")


class FormEncoding(unittest.TestCase):
    def assert_error(self, code, call, **arguments):
        with self.assertRaises(ClientError) as raised:
            call(**arguments)
        self.assertEqual(raised.exception.response["Error"]["Code"], code)
        self.assertEqual(raised.exception.response["Error"]["Type"], "Sender")

    def assert_batch(self, answer, successful, code):
        self.assertEqual([entry["Id"] for entry in answer["Successful"]], successful)
        self.assertEqual(
            [(entry["Id"], entry["Code"], entry["SenderFault"]) for entry in answer["Failed"]], [("bad", code, True)]
        )

    def test_life_of_a_queue(self):
        url = sqs.create_queue(QueueName="boto-life", tags={"a": "1", "b": "2"})["QueueUrl"]
        self.assertEqual(sqs.get_queue_url(QueueName="boto-life")["QueueUrl"], f"{ENDPOINT}/000000000000/boto-life")
        sqs.tag_queue(QueueUrl=url, Tags={"<c>": MARKUP})
        sqs.untag_queue(QueueUrl=url, TagKeys=["a"])
        self.assertEqual(sqs.list_queue_tags(QueueUrl=url)["Tags"], {"b": "2", "<c>": MARKUP})
        sqs.set_queue_attributes(QueueUrl=url, Attributes={"DelaySeconds": "900"})
        sqs.send_message(QueueUrl=url, MessageBody="later")
        self.assertNotIn("Messages", sqs.receive_message(QueueUrl=url))
        self.assertEqual(attribute(url, "ApproximateNumberOfMessagesDelayed"), "1")
        sqs.purge_queue(QueueUrl=url)
        self.assertEqual(attribute(url, "ApproximateNumberOfMessagesDelayed"), "0")
        sqs.delete_queue(QueueUrl=url)
        self.assertRaises(sqs.exceptions.QueueDoesNotExist, sqs.get_queue_url, QueueName="boto-life")

    def test_errors(self):
        url = create("errors")
        unsupported = "AWS.SimpleQueueService.UnsupportedOperation"
        self.assert_error(unsupported, sqs.add_permission, QueueUrl=url, Label="l", AWSAccountIds=["0"], Actions=["*"])
        self.assert_error(unsupported, sqs.remove_permission, QueueUrl=url, Label="l")
        self.assert_error("AWS.SimpleQueueService.EmptyBatchRequest", sqs.send_message_batch, QueueUrl=url, Entries=[])
        self.assert_error("QueueAlreadyExists", create, name="errors", DelaySeconds="1")
        self.assert_error("InvalidAttributeName", attribute, url=url, name=MARKUP + "\0")

    def test_pages(self):
        dead = create("dead")
        urls = [create(f"page-{number}", RedrivePolicy=redrive_policy(dead)) for number in range(3)]
        config = {"PageSize": 2}
        pages = sqs.get_paginator("list_queues").paginate(QueueNamePrefix="boto-page", PaginationConfig=config)
        self.assertEqual([page["QueueUrls"] for page in pages], [urls[:2], urls[2:]])
        pages = sqs.get_paginator("list_dead_letter_source_queues").paginate(QueueUrl=dead, PaginationConfig=config)
        self.assertEqual([page["queueUrls"] for page in pages], [urls[:2], urls[2:]])

    def test_text_stays_text(self):
        url = create("text")
        attributes = {
            "text": {"DataType": "String", "StringValue": MARKUP},
            "raw": {"DataType": "Binary", "BinaryValue": b"\0\xff"},
        }
        sent = sqs.send_message(QueueUrl=url, MessageBody=MARKUP, MessageAttributes=attributes)
        [first] = receive(url)
        sqs.change_message_visibility(QueueUrl=url, ReceiptHandle=first["ReceiptHandle"], VisibilityTimeout=0)
        [message] = receive(url)
        self.assertEqual(
            (message["MessageId"], message["Body"], message["MessageAttributes"]), (sent["MessageId"], MARKUP, attributes)
        )
        self.assertEqual({message["MD5OfBody"], sent["MD5OfMessageBody"]}, {hashlib.md5(MARKUP.encode()).hexdigest()})
        self.assertEqual(message["Attributes"]["ApproximateReceiveCount"], "2")
        sqs.delete_message(QueueUrl=url, ReceiptHandle=message["ReceiptHandle"])
        self.assertEqual(attribute(url, "ApproximateNumberOfMessagesNotVisible"), "0")

    def test_largest_body(self):
        """Each character takes 3 bytes in the request and 5 in the answer."""
        url, body = create("large"), "&\r" * 2**19
        sqs.send_message(QueueUrl=url, MessageBody=body)
        self.assertTrue(receive(url)[0]["Body"] == body)
        self.assert_error("InvalidParameterValue", sqs.send_message, QueueUrl=url, MessageBody=body + "x")

    def test_batches_keep_their_order(self):
        url = create("batch.fifo", FifoQueue="True", ContentBasedDeduplication="True")
        ids = list("abcdefghi")
        common = {"MessageGroupId": "g", "MessageAttributes": {"k": {"DataType": "String", "StringValue": "v"}}}
        entries = [{"Id": "bad", "MessageBody": "\0", **common}, *({"Id": each, "MessageBody": each, **common} for each in ids)]
        self.assert_batch(sqs.send_message_batch(QueueUrl=url, Entries=entries), ids, "InvalidMessageContents")
        messages = receive(url)
        self.assertEqual([message["Body"] for message in messages], ids)
        self.assertEqual(messages[-1]["MD5OfMessageAttributes"], "0a77b0642718c3d9dd47090567d11e0d")
        handles = [{"Id": message["Body"], "ReceiptHandle": message["ReceiptHandle"]} for message in messages]
        handles.append({"Id": "bad", "ReceiptHandle": "nonsense"})
        changes = [{**handle, "VisibilityTimeout": 900} for handle in handles]
        self.assert_batch(sqs.change_message_visibility_batch(QueueUrl=url, Entries=changes), ids, "ReceiptHandleIsInvalid")
        self.assert_batch(sqs.delete_message_batch(QueueUrl=url, Entries=handles), ids, "ReceiptHandleIsInvalid")
        self.assertEqual(attribute(url, "ApproximateNumberOfMessagesNotVisible"), "0")

    def test_move_task(self):
        dead = create("moved")
        target = create("target", RedrivePolicy=redrive_policy(dead))
        source, destination = attribute(dead, "QueueArn"), attribute(target, "QueueArn")
        for _ in range(12):
            sqs.send_message_batch(QueueUrl=dead, Entries=[{"Id": each, "MessageBody": each} for each in "abcdefghij"])
        started = post("StartMessageMoveTask", SourceArn=source, DestinationArn=destination, MaxNumberOfMessagesPerSecond=1)
        self.assertEqual(receive(target)[0]["Body"], "a")
        cancelled = post("CancelMessageMoveTask", TaskHandle=started.findtext("{*}TaskHandle"))
        self.assertGreater(int(cancelled.findtext("{*}ApproximateNumberOfMessagesMoved")), 0)
        listed = post("ListMessageMoveTasks", SourceArn=source)
        self.assertIn(listed.findtext("{*}ListMessageMoveTasksResultEntry/{*}Status"), ["CANCELLING", "CANCELLED"])


def tearDownModule():
    assert sqs.meta.service_model.protocol == "query", "this boto3 speaks JSON; use the one of Debian 12"
    print(len(called), "actions in the form encoding")


if __name__ == "__main__":
    unittest.main()
