/** Reads the record of a job, as files, HTTP requests and the answers of routes have it. */
package org.ftqueue.records;
