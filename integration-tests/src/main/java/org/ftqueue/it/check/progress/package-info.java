/** Checks that a healthy majority serves, and that {@code /readyz} is true. Pure: observations and a history in, a verdict out. */
package org.ftqueue.it.check.progress;
