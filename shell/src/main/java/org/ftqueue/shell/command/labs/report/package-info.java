/** The HTML page of {@code ftq test --report}. It is no lab, but is drawn with the labs' package {@code page}. */
package org.ftqueue.shell.command.labs.report;
