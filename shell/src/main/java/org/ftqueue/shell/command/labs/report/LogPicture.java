package org.ftqueue.shell.command.labs.report;

import org.ftqueue.lab.page.Html;
import org.ftqueue.shell.recording.LostEntries;

/** Draws the logs of two nodes around the index at which they differ, with a box for each entry. */
final class LogPicture {
    private static final int COMMON_ENTRIES = 2;
    private static final int MAX_LOST_ENTRIES = 2;

    private LogPicture() {}

    static void write(LostEntries lost, Html html) {
        boolean one = lost.firstIndex() == lost.lastIndex();
        html.element(
                "p",
                lost.node() + " stored " + lost.entries() + " in term " + lost.term() + ", but no majority did. "
                        + lost.leader() + " was elected for term " + lost.leaderTerm()
                        + ", and committed another entry "
                        + lost.firstIndex() + ". " + lost.node()
                        + (lost.overwrittenMillis().isPresent()
                                ? " replaced its own " + (one ? "entry" : "entries")
                                        + " when it heard the leader again."
                                : " had not heard the leader by the end of the script."));
        html.open("table", "class", "logs").open("tbody");
        row(lost.node() + (lost.overwrittenMillis().isPresent() ? " before" : ""), lost, true, html);
        row(lost.leader() + ", the new leader", lost, false, html);
        if (lost.overwrittenMillis().isPresent()) {
            row(lost.node() + " after", lost, false, html);
        }
        html.close().close().line();
    }

    private static void row(String title, LostEntries lost, boolean hasLost, Html html) {
        html.open("tr").element("th", title, "scope", "row").element("td", "…", "class", "more");
        for (long index = Math.max(0, lost.sharedIndex() - COMMON_ENTRIES + 1); index <= lost.sharedIndex(); index++) {
            entry(Long.toString(index), "committed", "common", html);
        }
        if (lost.sharedIndex() + 1 < lost.firstIndex()) {
            html.element("td", "…", "class", "more");
        }
        if (hasLost) {
            long shown = Math.min(lost.lastIndex(), lost.firstIndex() + MAX_LOST_ENTRIES - 1);
            for (long index = lost.firstIndex(); index <= shown; index++) {
                String rest = index == shown && shown < lost.lastIndex() ? "–" + lost.lastIndex() : "";
                entry(index + rest, "term " + lost.term(), "lost", html);
            }
        } else {
            entry(Long.toString(lost.firstIndex()), "term " + lost.leaderTerm(), "later", html);
            html.element("td", "…", "class", "more");
        }
        html.close();
    }

    private static void entry(String index, String note, String style, Html html) {
        html.open("td", "class", style).element("b", index).text(" " + note).close();
    }
}
