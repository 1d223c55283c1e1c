package org.ftqueue.api;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ftqueue.internal.queue.SqsReplies;

/**
 * The commands and queries that SQS listeners send, from level 3 on. Their answers are in {@link SqsReplies}. Each constructor throws
 * {@link IllegalArgumentException} for a value that is out of bounds.
 *
 * <p>An SDK has no session, and its retry may reach another node. So a command has a {@code token}, which is the same in each retry,
 * and the cluster remembers recent tokens. An empty token is not remembered.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class SqsCommands {
    /** Most messages in one command. */
    public static final int MAX_BATCH = 10;

    /** In the token of a key that a user has chosen, it stands between the hash of the key and that of the content. */
    public static final char BEFORE_CONTENT = '/';

    /** Most tags of a queue. */
    public static final int MAX_TAGS = 50;

    /** Longest visibility timeout of a queue or a receive, as at Amazon. Below level 8, also of a change. */
    public static final int MAX_VISIBILITY_SECONDS = 43_200;

    /** Longest delay of a message at Amazon, and below level 8. */
    public static final int MAX_DELAY_SECONDS = 900;

    /** Longest visibility timeout of a change from level 8 on: that of any lease. */
    public static final int MAX_LONG_VISIBILITY_SECONDS = (int) (Lease.MAX_MILLIS / 1_000);

    /** Longest delay of a message from level 8 on: that of any push. */
    public static final int MAX_LONG_DELAY_SECONDS = (int) (PushOptions.MAX_MILLIS / 1_000);

    /** Most messages that a task moves in a second. */
    public static final int MAX_MOVE_RATE = 500;

    /** Upper bound of {@link SqsSend#halvings}. */
    public static final int MAX_HALVINGS = 8;

    /** In place of a delay or a visibility timeout: that of the queue. */
    public static final int OF_QUEUE = -1;

    /** The attribute in which the cluster stores the sender's identity, while access control is on. */
    public static final String SENDER = "AWS.SenderId";

    /** The attribute with the {@code MessageGroupId} of a message to a standard queue. A fair queue makes it the item's group. */
    public static final String GROUP_ID = "AWS.MessageGroupId";

    /** The name under which a queue's definition has {@link SqsSetQueue#targetArn}. */
    public static final String TARGET_ARN = "deadLetterTargetArn";

    private SqsCommands() {}

    private static void require(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " must be from " + least + " to " + most + ", not " + value);
        }
    }

    private static void requireText(String what, String text, int least, int most) {
        require("the length of " + what, text.codePointCount(0, text.length()), least, most);
    }

    private static long sizeOf(List<LargeAttribute> attributes) {
        long size = 0;
        for (LargeAttribute attribute : attributes) {
            size += attribute.size();
        }
        return size;
    }

    private static Map<String, String> sorted(Map<String, String> values) {
        return Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /**
     * Creates or changes a queue. Answer: empty; or, if the queue to create exists, the name of a given attribute that differs.
     *
     * @param attributes canonical values by {@link SqsAttribute#title}; an empty value removes the attribute
     * @param redrive    empty to keep the queue's; a new queue then has no limit on deliveries
     * @param untagged   the keys of tags to remove
     * @param targetArn  the dead-letter queue of {@code redrive} as the program spelled it, from level 4 on; otherwise empty
     */
    public record SqsSetQueue(
            Label queue,
            String token,
            boolean create,
            Map<String, String> attributes,
            Optional<QueueOptions> redrive,
            Map<String, String> tags,
            List<String> untagged,
            String targetArn)
            implements QueueCommand.Sqs {
        /** The options of a queue without a redrive policy. */
        public static final QueueOptions NO_REDRIVE = new QueueOptions(0, Optional.empty());

        /** Creates one without an ARN, which level 3 accepts. */
        public SqsSetQueue(
                Label queue,
                String token,
                boolean create,
                Map<String, String> attributes,
                Optional<QueueOptions> redrive,
                Map<String, String> tags,
                List<String> untagged) {
            this(queue, token, create, attributes, redrive, tags, untagged, "");
        }

        public SqsSetQueue {
            requireText("the ARN of the dead-letter queue", targetArn, 0, redrive.isPresent() ? 1_024 : 0);
            attributes = sorted(attributes);
            tags = sorted(tags);
            untagged = List.copyOf(untagged);
            attributes.forEach((name, value) -> {
                if (SqsAttribute.titled(name)
                        .filter(known -> known.canonical(value).equals(value))
                        .isEmpty()) {
                    throw new IllegalArgumentException(
                            "an attribute of the queue is unknown, or its value is not canonical");
                }
            });
            require("the number of tags", Math.max(tags.size(), untagged.size()), 0, MAX_TAGS);
            Stream.concat(tags.keySet().stream(), untagged.stream())
                    .forEach(key -> requireText("a tag's key", key, 1, 128));
            tags.values().forEach(value -> requireText("a tag's value", value, 0, 256));
        }
    }

    /** Purges or destroys a queue. Answer: 1, or 0 if there is no such queue. */
    public record SqsClear(Label queue, String token, boolean destroy) implements QueueCommand.Sqs {}

    /**
     * A message attribute that does not fit into the {@link Attributes} of its item. Only SQS programs receive it.
     *
     * @param type  its {@code DataType}
     * @param value UTF-8, or the bytes of a binary value
     */
    public record LargeAttribute(String name, String type, byte[] value) {
        /** Most attributes of a message. */
        public static final int MAX_COUNT = 10;

        public LargeAttribute {
            var unused = Attributes.NONE.with(name, "");
            requireText("the type of an attribute", type, 1, 256);
            require("the size of an attribute", value.length, 1, Item.MAX_BYTES);
        }

        /** Returns the bytes that it adds to the size of its message. */
        public int size() {
            return name.length() + type.getBytes(StandardCharsets.UTF_8).length + value.length;
        }
    }

    /**
     * One message to send.
     *
     * @param size            as SQS counts it, which the queue may limit
     * @param delaySeconds    or {@link #OF_QUEUE}
     * @param deduplicationId empty for none
     * @param idFromContent   whether that id is a hash of the body, which the queue must allow
     * @param large           its other attributes, from level 4 on
     */
    public record Message(
            byte[] body,
            Attributes attributes,
            int size,
            int delaySeconds,
            Optional<Label> group,
            String deduplicationId,
            boolean idFromContent,
            List<LargeAttribute> large) {
        /** Most {@link Attributes#storedBytes}; the rest is kept free for the sender. */
        public static final int MAX_ATTRIBUTE_BYTES = 16_000;

        /** The same bound for a message with large attributes, whose lengths must be stored too. */
        public static final int MAX_ATTRIBUTE_BYTES_BESIDE_LARGE = 15_000;

        /** Creates one without large attributes, which level 3 accepts. */
        public Message(
                byte[] body,
                Attributes attributes,
                int size,
                int delaySeconds,
                Optional<Label> group,
                String deduplicationId,
                boolean idFromContent) {
            this(body, attributes, size, delaySeconds, group, deduplicationId, idFromContent, List.of());
        }

        public Message {
            large = List.copyOf(large);
            require("the number of large attributes", large.size(), 0, LargeAttribute.MAX_COUNT);
            require("the size of a body", body.length, 0, Item.MAX_BYTES);
            require("the size of a message", size, body.length + sizeOf(large), Item.MAX_BYTES);
            require("the number of attributes", attributes.values().size(), 0, Attributes.MAX_COUNT - 1);
            require(
                    "the stored size of a message's attributes",
                    attributes.storedBytes(),
                    0,
                    large.isEmpty() ? MAX_ATTRIBUTE_BYTES : MAX_ATTRIBUTE_BYTES_BESIDE_LARGE);
            require("the delay", delaySeconds, OF_QUEUE, MAX_LONG_DELAY_SECONDS);
        }

        /** Returns whether its delay exceeds Amazon's bound, and so needs level 8. */
        public boolean waitsLong() {
            return delaySeconds > MAX_DELAY_SECONDS;
        }
    }

    /**
     * Adds messages in their order; each is stored or fails alone. Answer: {@link SqsReplies.Stored}.
     *
     * @param halvings how often the capacity for tokens is halved; the leader sets it to fit its heap
     */
    public record SqsSend(Label queue, String token, List<Message> messages, int halvings) implements QueueCommand.Sqs {
        /** Begins the token of a key that a user has chosen. Such a key can recur in a later queue with the same label. */
        public static final String CHOSEN_KEY = "key:";

        /** Bounds the fields of a command beside bodies and attributes. */
        private static final int OTHER_BYTES = 6 << 10;

        /** A send as a listener submits it. */
        public SqsSend(Label queue, String token, List<Message> messages) {
            this(queue, token, messages, 0);
        }

        public SqsSend {
            require("the number of halvings", halvings, 0, MAX_HALVINGS);
            messages = List.copyOf(messages);
            require("the number of messages", messages.size(), 1, MAX_BATCH);
            long size = 0;
            long bytes = 0;
            for (Message message : messages) {
                size += message.size();
                bytes += message.body().length + message.attributes().storedBytes() + sizeOf(message.large());
            }
            require("the size of a batch", size, 0, MAX_BATCH_BYTES);
            require("the stored size of a batch", bytes, 0, Envelope.MAX_COMMAND_BYTES - OTHER_BYTES);
        }
    }

    /**
     * Leases the next messages, also several of one group. A retry gets the same messages and leases while none of them has changed.
     * Answer: {@link SqsReplies.Received}.
     *
     * @param visibilitySeconds or {@link #OF_QUEUE}
     * @param worker            as in {@link QueueCommand.TakeItems}
     * @param halvings          as in {@link SqsSend}
     */
    public record SqsReceive(Label queue, String token, int count, int visibilitySeconds, String worker, int halvings)
            implements QueueCommand.Sqs {
        /** A receive as a listener submits it. */
        public SqsReceive(Label queue, String token, int count, int visibilitySeconds, String worker) {
            this(queue, token, count, visibilitySeconds, worker, 0);
        }

        public SqsReceive {
            require("the number of halvings", halvings, 0, MAX_HALVINGS);
            require("the number of messages", count, 1, MAX_BATCH);
            require("the visibility timeout", visibilitySeconds, OF_QUEUE, MAX_VISIBILITY_SECONDS);
            require(
                    "the length of the worker's name",
                    worker.getBytes(StandardCharsets.UTF_8).length,
                    0,
                    QueueCommand.TakeItems.MAX_WORKER_BYTES);
        }

        /** Returns a take of as many items from the same queue. */
        public QueueCommand.Take asTake(long leaseMillis) {
            return new QueueCommand.Take(List.of(QueueRef.of(queue)), count, leaseMillis);
        }
    }

    /**
     * Settles one received message.
     *
     * @param epoch   of the answer that had the lease
     * @param seconds its new visibility timeout, {@link #DELETE} or {@link #UNDO}
     */
    public record Change(long epoch, Lease lease, int seconds) {
        /** Acknowledges the message. */
        public static final int DELETE = -1;

        /** Returns the message uncounted, because the answer to the receive could not be delivered. */
        public static final int UNDO = -2;

        public Change {
            require("the visibility timeout", seconds, UNDO, MAX_LONG_VISIBILITY_SECONDS);
        }

        /** Returns whether its timeout exceeds Amazon's bound, and so needs level 8. */
        public boolean waitsLong() {
            return seconds > MAX_VISIBILITY_SECONDS;
        }
    }

    /**
     * Applies each change alone. Answer: a {@link SqsReplies.Status} for each.
     *
     * @param token of the receive to undo, otherwise empty. Leases that several attempts have got end when all have undone them
     */
    public record SqsSettle(Label queue, String token, List<Change> changes) implements QueueCommand.Sqs {
        public SqsSettle {
            changes = List.copyOf(changes);
            require("the number of changes", changes.size(), 1, MAX_BATCH);
        }
    }

    /**
     * The content of a receipt handle.
     *
     * @param epoch of the answer that had the lease
     * @param id    if the message had been moved before it was received; otherwise its id follows from the lease
     */
    public record Handle(long epoch, Lease lease, Optional<ItemId> id) {}

    /**
     * Deletes messages that may have left the queue, from level 4 on. Answer: a {@link SqsReplies.Status} for each: {@code DONE} if no
     * queue has the message afterwards, and {@code LEASE_LOST} if it stays.
     */
    public record SqsDelete(Label queue, List<Handle> handles) implements QueueCommand.Sqs {
        public SqsDelete {
            handles = List.copyOf(handles);
            require("the number of handles", handles.size(), 1, MAX_BATCH);
        }
    }

    /**
     * Starts a task that empties a dead-letter queue. Answer: the number of the task.
     *
     * @param destination empty to return each message to the queue in which it failed
     * @param perSecond   0 for {@link #MAX_MOVE_RATE}
     */
    public record SqsStartMove(Label queue, String token, Optional<Label> destination, int perSecond)
            implements QueueCommand.Sqs {
        public SqsStartMove {
            require("the rate", perSecond, 0, MAX_MOVE_RATE);
        }
    }

    /** Answer: how many messages the task has moved; -1 if it is neither running nor cancelled. */
    public record SqsCancelMove(Label queue, long task) implements QueueCommand.Sqs {}

    /**
     * The push of the JSON API: stores all jobs or none. Answer: an id for each, which a retry with the same token gets again. From level 7 on.
     *
     * @param jobs each pushes one item to {@code queue}, and has neither a key nor a batch
     * @param halvings as {@link SqsSend#halvings}
     */
    public record PushJobs(Label queue, String token, List<QueueCommand.Push> jobs, int halvings)
            implements QueueCommand.Sqs {
        /** Most jobs in one command. */
        public static final int MAX_JOBS = QueueCommand.Transaction.MAX_OPERATIONS;

        /** Replicas remember rejections with this text. From level 10 on, a job may have a batch.
         * @hidden
         */
        public static final String RULE = "each job is one item for the command's queue, without a key or a batch";

        public PushJobs {
            jobs = List.copyOf(jobs);
            requireText("a token", token, 0, 63);
            require("the number of jobs", jobs.size(), 1, MAX_JOBS);
            require("halvings", halvings, 0, MAX_HALVINGS);
            for (QueueCommand.Push job : jobs) {
                if (job.items().size() != 1
                        || !job.queue().equals(QueueRef.of(queue))
                        || job.options().key().isPresent()) {
                    throw new IllegalArgumentException(RULE);
                }
            }
        }

        /** Returns the transaction that its first attempt amounts to. */
        public QueueCommand.Transaction asTransaction() {
            return new QueueCommand.Transaction(jobs.stream()
                    .<QueueCommand>map(QueueCommand.PushForIds::new)
                    .toList());
        }

        /** Returns the most runs of consecutive ids in its answer. A unique job can get the id of an older one. */
        public int mostRuns() {
            long unique = jobs.stream()
                    .filter(job -> job.options().unique().isPresent())
                    .count();
            return (int) Math.min(jobs.size(), 2 * unique + 1);
        }
    }

    /** Answer: {@link SqsReplies.Description}. */
    public record SqsDescribe(Label queue) implements QueueCommand.Query.Sqs {}

    /**
     * Answer: the labels of the queues on which the caller has any right, in their order.
     *
     * @param after       list the labels that follow this one
     * @param sourcesOf   list only the queues with this dead-letter queue, which must exist
     * @param onlyIgnored list only the queues for which {@link SqsAttribute#anyIgnored} holds
     */
    public record SqsList(
            String prefix, Optional<Label> after, int rows, Optional<Label> sourcesOf, boolean onlyIgnored)
            implements QueueCommand.Query.Sqs {
        public SqsList {
            requireText("the prefix", prefix, 0, Label.MAX_BYTES);
            // The row beyond a page shows that there is another page.
            require("the number of rows", rows, 1, MAX_PAGE + 1);
        }
    }
}
