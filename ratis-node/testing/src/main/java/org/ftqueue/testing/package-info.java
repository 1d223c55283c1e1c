/** Tests of producers and workers without a cluster. Start with {@link org.ftqueue.testing.FtqExtension}. */
package org.ftqueue.testing;
