/** Run by the build, and left out of the jar: writes the files of an installed package that are made from others. */
package org.ftqueue.shell.packaging;
