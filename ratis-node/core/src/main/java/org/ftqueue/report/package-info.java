/** The figures and views that a replica and its node give to listeners, metrics and the shell. */
package org.ftqueue.report;
