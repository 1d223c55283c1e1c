/** Text that people give and get: files as their programs save them, names on a terminal, commands to paste. */
package org.ftqueue.internal.text;
