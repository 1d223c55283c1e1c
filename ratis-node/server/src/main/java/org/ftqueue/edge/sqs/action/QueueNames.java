package org.ftqueue.edge.sqs.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;
import static org.ftqueue.edge.sqs.action.SqsError.QUEUE_DOES_NOT_EXIST;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.regex.Pattern;
import org.ftqueue.api.Label;

/** Converts between the labels of queues and their names, URLs and ARNs. Each method throws {@link SqsException} for a wrong value. */
final class QueueNames {
    static final String ACCOUNT = "000000000000";

    private static final Pattern NEW_NAME = Pattern.compile("[A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.]fifo");

    private QueueNames() {}

    static boolean isFifo(Label queue) {
        return queue.toString().endsWith(".fifo");
    }

    /** Only a new queue must have a name that SQS allows, so that programs can reach every queue of the cluster. */
    static Label ofNew(String name) {
        if (!NEW_NAME.matcher(name).matches()) {
            throw INVALID_PARAMETER.because("the queue name " + Parameters.quote(name)
                    + " must have 1 to 80 letters, digits, hyphens or underscores; that of a FIFO queue ends in .fifo");
        }
        return Label.of(name);
    }

    static Label of(String name) {
        try {
            return Label.of(name);
        } catch (IllegalArgumentException e) {
            throw QUEUE_DOES_NOT_EXIST.because("there is no queue " + Parameters.quote(name) + ": " + e.getMessage());
        }
    }

    /** Reads only the last segment, so that a URL with any host or account works, and a bare name too. */
    static Label ofUrl(String url) {
        int end = url.length() - (url.endsWith("/") ? 1 : 0);
        return unescape(url.substring(url.lastIndexOf('/', end - 1) + 1, end));
    }

    static Label ofArn(String parameter, String arn) {
        String[] parts = arn.split(":", 6);
        if (parts.length < 6 || !parts[0].equals("arn") || !parts[2].equals("sqs") || parts[5].isEmpty()) {
            throw INVALID_PARAMETER.because(parameter + " is " + Parameters.quote(arn)
                    + "; the ARN of a queue looks like arn:aws:sqs:us-east-1:" + ACCOUNT + ":jobs");
        }
        return unescape(parts[5]);
    }

    static String escape(Label queue) {
        return URLEncoder.encode(queue.toString(), UTF_8).replace("+", "%20");
    }

    static Label unescape(String name) {
        try {
            return of(name.indexOf('%') < 0 ? name : URLDecoder.decode(name.replace("+", "%2B"), UTF_8));
        } catch (IllegalArgumentException notEscaped) {
            return of(name);
        }
    }
}
