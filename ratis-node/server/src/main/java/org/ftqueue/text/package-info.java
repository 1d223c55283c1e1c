/** Decodes users' files, and formats sizes, excerpts and failures. */
package org.ftqueue.text;
