/** Moves items between heap and disk, and evicts done items. Begin at {@link org.ftqueue.ordering.leader.paging.Pager}. */
package org.ftqueue.ordering.leader.paging;
