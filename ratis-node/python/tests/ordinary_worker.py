"""A worker of `bench ordinary`. Arguments: address, queue, places. Prints how many nanoseconds late each job began."""

import os
import sys
import time

import ftqueue


def begin(body):
    os.write(1, b"%d\n" % (time.monotonic_ns() - int(body)))


def consume(address, queue, places):
    import pika

    def delivered(channel, method, _, body):
        begin(body)
        channel.basic_ack(method.delivery_tag)

    channel = pika.BlockingConnection(pika.URLParameters(address)).channel()
    channel.basic_qos(prefetch_count=places)
    channel.basic_consume(queue, delivered)
    channel.start_consuming()


def work(address, queue, places):
    with ftqueue.connect(address) as client:
        client.work(queue, lambda item: begin(item.body), parallel=places)


if __name__ == "__main__":
    (consume if sys.argv[1].startswith("amqp:") else work)(sys.argv[1], sys.argv[2], int(sys.argv[3]))
