package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.internal.queue.SqsReplies.Description;

/** Reads and writes the attributes of a queue that are JSON. Each method throws {@link SqsException} for a wrong value. */
final class Policies {
    static final String REDRIVE = "RedrivePolicy";

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private Policies() {}

    /** Returns the fields of a JSON object: single values, and lists of them. Deeper values are left out. */
    static Parameters fields(String name, String json, SqsError error) {
        try (JsonParser parser = JSON.createParser(json)) {
            if (json.length() <= SqsAttribute.MAX_LENGTH && parser.nextToken() == JsonToken.START_OBJECT) {
                Map<String, Object> fields = new HashMap<>();
                for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                    fields.put(field, parser.nextToken() == JsonToken.START_ARRAY ? elements(parser) : single(parser));
                }
                if (parser.nextToken() == null) {
                    return new Parameters(fields);
                }
            }
        } catch (IOException malformed) {
            // Every wrong form gets the same message.
        }
        throw error.because(name + " must be a JSON object of at most " + SqsAttribute.MAX_LENGTH + " characters");
    }

    private static List<String> elements(JsonParser parser) throws IOException {
        List<String> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(single(parser));
        }
        return elements;
    }

    private static String single(JsonParser parser) throws IOException {
        return parser.skipChildren().getValueAsString("");
    }

    /** Checks an access policy. FTQueue enforces none, so a policy that denies something would only seem to protect the queue. */
    static void requireOnlyAllows(String policy) {
        String name = SqsAttribute.POLICY.title();
        fields(name, policy, SqsError.INVALID_ATTRIBUTE_VALUE);
        try (JsonParser parser = JSON.createParser(policy)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING
                        && parser.getText().equalsIgnoreCase("Deny")
                        && isEffect(parser.getParsingContext())) {
                    throw SqsError.INVALID_ATTRIBUTE_VALUE.because(name
                            + " has a Deny statement, which FTQueue would not enforce; remove it, and limit access"
                            + " with 'ftq access grant'");
                }
            }
        } catch (IOException malformed) {
            throw SqsError.INVALID_ATTRIBUTE_VALUE.because(name + " must be a JSON object");
        }
    }

    /** A policy has one statement, or a list of them. */
    private static boolean isEffect(JsonStreamContext statement) {
        if (!"Effect".equalsIgnoreCase(statement.getCurrentName())) {
            return false;
        }
        JsonStreamContext parent = statement.getParent();
        return "Statement".equalsIgnoreCase((parent.inArray() ? parent.getParent() : parent).getCurrentName());
    }

    /** Returns the options that a redrive policy stands for; the empty policy is none. */
    static QueueOptions redrive(Label queue, String policy) {
        if (policy.isEmpty()) {
            return SqsSetQueue.NO_REDRIVE;
        }
        Parameters fields = fields(REDRIVE, policy, INVALID_PARAMETER);
        Label target = QueueNames.ofArn("deadLetterTargetArn", fields.text("deadLetterTargetArn"));
        if (target.equals(queue) || QueueNames.isFifo(target) != QueueNames.isFifo(queue)) {
            throw INVALID_PARAMETER.because(
                    "the dead-letter queue must be another queue of the same type, standard or FIFO");
        }
        return new QueueOptions(fields.number("maxReceiveCount", 1, 1_000).orElse(10), Optional.of(target));
    }

    /** Returns the ARN in a valid redrive policy; empty for the empty policy. */
    static String targetArn(String policy) {
        return policy.isEmpty()
                ? ""
                : fields(REDRIVE, policy, INVALID_PARAMETER).text(SqsCommands.TARGET_ARN);
    }

    /** Terraform waits until it reads the ARN that it wrote. Another client may have changed the target since. */
    private static String arn(Call call, Label target, Description source) {
        String given = source.definition().attributes().getOrDefault(SqsCommands.TARGET_ARN, "");
        return given.endsWith(":" + QueueNames.escape(target)) && Parameters.isAllowed(given)
                ? new String(JsonStringEncoder.getInstance().quoteAsString(given))
                : call.arn(target);
    }

    /** Returns the redrive policy of a queue; empty if there is none. */
    static String redrive(Call call, Label queue, Description description) {
        QueueOptions options = description.options();
        return options.deadLettersOf(queue)
                .filter(target -> options.maxDeliveries() > 0 && !target.equals(queue))
                .map(target -> "{\"deadLetterTargetArn\":\"" + arn(call, target, description)
                        + "\",\"maxReceiveCount\":" + options.maxDeliveries() + "}")
                .orElse("");
    }

    /** Returns whether the {@code RedriveAllowPolicy} of a dead-letter queue accepts this source; the empty policy accepts all. */
    static boolean allows(String policy, Label source) {
        if (policy.isEmpty()) {
            return true;
        }
        Parameters fields = fields(SqsAttribute.REDRIVE_ALLOW_POLICY.title(), policy, INVALID_PARAMETER);
        return switch (fields.text("redrivePermission")) {
            case "allowAll" -> true;
            case "denyAll" -> false;
            case "byQueue" ->
                fields.texts("sourceQueueArns").stream()
                        .map(arn -> QueueNames.ofArn("sourceQueueArns", arn))
                        .toList()
                        .contains(source);
            default -> throw INVALID_PARAMETER.because("redrivePermission must be allowAll, denyAll or byQueue");
        };
    }
}
