/**
 * The fields of a job, a queue, a schedule and a worker, each declared once. The shell, the console and the JSON API all write them from
 * here. The shell loads these classes, so they must not use the rest of the node.
 */
package org.ftqueue.view;
