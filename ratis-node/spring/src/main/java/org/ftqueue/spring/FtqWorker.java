package org.ftqueue.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a {@code void} method of a singleton bean for each item of a queue. A return acknowledges the item; an exception retries it.
 *
 * <p>The method may have a {@link org.ftqueue.client.WorkItem} parameter, and one for the body: {@code byte[]}, {@code String}, or any
 * type that is read from JSON. All texts here may contain property placeholders.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface FtqWorker {
    /** The label of the queue, which is created if it does not exist. */
    String value();

    /** How many calls run at once in each instance of the application. */
    int parallel() default 1;

    /** How long after a crash other workers get the item. The lease is extended while the method runs. */
    String lease() default "30s";

    /** How long a call may run before it is interrupted. */
    String timeout() default "1h";

    /** The delay after the first failure. It doubles with each further one. */
    String backoff() default "1s";

    /** The longest delay after a failure. */
    String maxBackoff() default "10m";

    /** Whether the results and follow-ups that are added through its WorkItem keep the job's group, unless they name their own. */
    boolean sameGroup() default false;

    /**
     * Whether the method runs in a transaction of the primary DataSource that commits once for each job. A later run of the job skips the
     * method, and gets the result of the first. Its pushes arrive once. Every exception rolls back.
     */
    boolean once() default false;

    /**
     * With {@link #once}: a SpEL expression on the body, such as {@code orderId}, in which {@code #item} is the WorkItem. Jobs of this queue
     * with the same value share one effect, and its pushes. The value is a text, a number or a UUID. By default it is the job's idempotency key.
     */
    String onceKey() default "";
}
