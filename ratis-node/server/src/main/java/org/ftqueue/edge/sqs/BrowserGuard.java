package org.ftqueue.edge.sqs;

import java.util.List;
import java.util.Map;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.internal.tls.Caller;

/**
 * Keeps web pages out. A page can send a form to any address that its visitor reaches, and read the answers after DNS rebinding.
 * Browsers send {@code Origin} with every POST, so a POST without it may name any host. A GET need not have it.
 *
 * @param loopback whether the port is bound to loopback
 * @param ownHosts the names that the operator gave this port
 */
record BrowserGuard(boolean loopback, List<String> ownHosts) {
    /** Throws an {@code SqsException} if a web page can have sent the request. */
    void check(HttpRequest request, Caller caller) {
        Map<String, String> fields = request.fields();
        boolean get = request.method().equals("GET");
        // Browsers always send a language. So does fetch of Node.js, but only it sends a mode without a site.
        boolean browsing = get && fields.containsKey("accept-language") && !fields.containsKey("sec-fetch-mode");
        if (browsing
                || fields.containsKey("origin")
                || fields.containsKey("referer")
                || fields.containsKey("sec-fetch-site")) {
            throw SqsError.ACCESS_DENIED.because(
                    "This port takes no requests from web browsers. Call it from a server or a command line.");
        }
        if (get
                && loopback
                && caller.equals(Caller.PLAIN)
                && !request.hasFixedHost()
                && ownHosts.stream().noneMatch(request::hasHost)) {
            throw SqsError.ACCESS_DENIED.because(
                    "A GET under this host name can come from a web page. Use POST or an IP address, or set sqs.url (gateway: --url).");
        }
    }
}
