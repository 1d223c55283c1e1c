package org.ftqueue.edge.sqs.action;

/** The errors of SQS. Each has two names: SDKs choose their exception class by the type, and programs compare the code. */
public enum SqsError {
    QUEUE_DOES_NOT_EXIST("QueueDoesNotExist", "AWS.SimpleQueueService.NonExistentQueue", 400),
    QUEUE_NAME_EXISTS("QueueNameExists", "QueueAlreadyExists", 400),
    EMPTY_BATCH("EmptyBatchRequest", "AWS.SimpleQueueService.EmptyBatchRequest", 400),
    TOO_MANY_ENTRIES("TooManyEntriesInBatchRequest", "AWS.SimpleQueueService.TooManyEntriesInBatchRequest", 400),
    ENTRY_IDS_NOT_DISTINCT("BatchEntryIdsNotDistinct", "AWS.SimpleQueueService.BatchEntryIdsNotDistinct", 400),
    INVALID_ENTRY_ID("InvalidBatchEntryId", "AWS.SimpleQueueService.InvalidBatchEntryId", 400),
    BATCH_TOO_LONG("BatchRequestTooLong", "AWS.SimpleQueueService.BatchRequestTooLong", 400),
    UNSUPPORTED_OPERATION("UnsupportedOperation", "AWS.SimpleQueueService.UnsupportedOperation", 400),
    INVALID_ATTRIBUTE_NAME("InvalidAttributeName", "InvalidAttributeName", 400),
    INVALID_ATTRIBUTE_VALUE("InvalidAttributeValue", "InvalidAttributeValue", 400),
    INVALID_PARAMETER("InvalidParameterValueException", "InvalidParameterValue", 400),
    MISSING_PARAMETER("MissingRequiredParameterException", "MissingParameter", 400),
    INVALID_MESSAGE_CONTENTS("InvalidMessageContents", "InvalidMessageContents", 400),
    INVALID_RECEIPT_HANDLE("ReceiptHandleIsInvalid", "ReceiptHandleIsInvalid", 400),
    INVALID_ACTION("InvalidAction", "InvalidAction", 400),
    MISSING_ACTION("MissingAction", "MissingAction", 400),
    /** SDKs retry this code. */
    REQUEST_TIMEOUT("RequestTimeout", "RequestTimeout", 408),
    RESOURCE_NOT_FOUND("ResourceNotFoundException", "ResourceNotFoundException", 404),
    OVER_LIMIT("OverLimit", "OverLimit", 403),
    ACCESS_DENIED("AccessDenied", "AccessDenied", 403),
    INTERNAL_FAILURE("InternalFailure", "InternalFailure", 500),
    SERVICE_UNAVAILABLE("ServiceUnavailable", "ServiceUnavailable", 503);

    private final String type;
    private final String code;
    private final int status;

    SqsError(String type, String code, int status) {
        this.type = type;
        this.code = code;
        this.status = status;
    }

    /** Returns the name in {@code __type} of the JSON encoding, without its namespace. */
    public String type() {
        return type;
    }

    /** Returns the name in XML, in {@code x-amzn-query-error} and in the failed entries of a batch. */
    public String code() {
        return code;
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }

    /** Returns whether the caller caused it. SDKs retry the other errors. */
    public boolean isSenderFault() {
        return status < 500;
    }

    /** Returns an exception with this error; {@code message} gives the cause, then the remedy. */
    public SqsException because(String message) {
        return new SqsException(this, message);
    }
}
