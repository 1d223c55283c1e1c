/** What a request may add to the state, and its reduced form for a short heap. Admission asks here, and so knows no protocol. */
package org.ftqueue.wire.demand;
