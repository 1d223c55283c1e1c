// A producer and a worker on the AWS SDK for Go v2. Copy this file into your program; docs/clients/go.md explains it.
package main

import (
	"context"
	"log"
	"strconv"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	"github.com/aws/aws-sdk-go-v2/service/sqs/types"
)

const longestBackoffSeconds = 600

// A Queue may be used by several goroutines.
type Queue struct {
	client *sqs.Client
	url    *string
}

// Open returns a queue at a gateway, which needs no keys.
func Open(endpoint, label string) Queue {
	client := sqs.New(sqs.Options{
		Region:           "us-east-1",
		Credentials:      aws.AnonymousCredentials{},
		EndpointResolver: sqs.EndpointResolverFromURL(endpoint),
	})
	return Queue{client, aws.String(endpoint + "/000000000000/" + label)}
}

// Send stores a job. After an error, the job may be stored.
func (q Queue) Send(ctx context.Context, body string) error {
	_, err := q.client.SendMessage(ctx, &sqs.SendMessageInput{QueueUrl: q.url, MessageBody: &body})
	return err
}

// Work runs one job at a time until the context ends. A job whose handler returns an error is retried after a backoff.
func (q Queue) Work(ctx context.Context, handle func(body string) error) {
	for ctx.Err() == nil {
		if err := q.runNext(ctx, handle); err != nil && ctx.Err() == nil {
			log.Print(err)
			time.Sleep(time.Second)
		}
	}
}

func (q Queue) runNext(ctx context.Context, handle func(body string) error) error {
	received, err := q.client.ReceiveMessage(ctx, &sqs.ReceiveMessageInput{
		QueueUrl:        q.url,
		WaitTimeSeconds: 20,
		AttributeNames:  []types.QueueAttributeName{"ApproximateReceiveCount"},
	})
	if err != nil || len(received.Messages) == 0 {
		return err
	}
	message := received.Messages[0]
	failure := handle(*message.Body)

	// A job that has run is reported even if the worker is stopping.
	report, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if failure == nil {
		_, err = q.client.DeleteMessage(report, &sqs.DeleteMessageInput{QueueUrl: q.url, ReceiptHandle: message.ReceiptHandle})
		return err
	}
	log.Printf("job %s failed: %v", *message.MessageId, failure)
	_, err = q.client.ChangeMessageVisibility(report, &sqs.ChangeMessageVisibilityInput{
		QueueUrl:          q.url,
		ReceiptHandle:     message.ReceiptHandle,
		VisibilityTimeout: backoffSeconds(message),
	})
	return err
}

// backoffSeconds is 1 after the first delivery, and doubles with each further one.
func backoffSeconds(message types.Message) int32 {
	deliveries, _ := strconv.Atoi(message.Attributes["ApproximateReceiveCount"])
	seconds := int32(1)
	for ; deliveries > 1; deliveries-- {
		if seconds *= 2; seconds > longestBackoffSeconds {
			return longestBackoffSeconds
		}
	}
	return seconds
}
