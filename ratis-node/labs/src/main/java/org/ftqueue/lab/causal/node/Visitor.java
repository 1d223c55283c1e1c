package org.ftqueue.lab.causal.node;

import org.ftqueue.lab.causal.wire.ToDataCentre;

/** Who is at the other end of a connection that was accepted. All calls come on the event thread. */
interface Visitor {

    /** @throws org.ftqueue.internal.wire.WireException if somebody of this kind does not say such a thing */
    void said(ToDataCentre frame);

    /** The connection takes bytes again. */
    void relieved();

    /** Once; nothing follows. */
    void gone();
}
