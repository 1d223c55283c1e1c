package org.ftqueue.internal.chat;

import java.util.List;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.AccountInfo;
import org.ftqueue.api.AccountPage;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome.Applied;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Sent;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;

/**
 * What an applied operation answered, for callers that want the position as well and so use {@link FtqClient#submit},
 * {@link FtqClient#read} or {@link FtqClient#ask}. Which method fits is said by the command's Javadoc.
 */
public final class Replies {

    private Replies() {}

    /** Of create, destroy, push, purge, id and size; of chat: create, log in, delete, acknowledge and renew. */
    public static long number(Applied applied) {
        return QueueReplies.decodeNumber(applied.reply());
    }

    /** Of pop and top. */
    public static List<byte[]> items(Applied applied) {
        return QueueReplies.decodeItems(applied.reply());
    }

    /** Of a listing. */
    public static QueuePage page(Applied applied) {
        return QueueReplies.decodePage(applied.reply());
    }

    /** Of the query for the rules of access control. */
    public static AccessRules accessRules(Applied applied) {
        return AccessCodec.decodeRules(applied.reply());
    }

    /** Of the query for access keys. */
    public static List<KeyInfo> accessKeys(Applied applied) {
        return AccessCodec.decodeKeys(applied.reply());
    }

    /** Decodes the answer to the query for revoked certificates. */
    public static List<RevokedCertificate> revokedCertificates(Applied applied) {
        return AccessCodec.decodeRevokedCertificates(applied.reply());
    }

    /** Decodes the answer to the query for who may chat. */
    public static ChatRules chatRules(Applied applied) {
        return AccessCodec.decodeChatRules(applied.reply());
    }

    /** Decodes the answer to the query for sessions. */
    public static SessionInfo.Page sessions(Applied applied) {
        return AccessCodec.decodeSessions(applied.reply());
    }

    /** Of a take. */
    public static List<LeasedItem> leasedItems(Applied applied) {
        return QueueReplies.decodeLeasedItems(applied.reply());
    }

    /** Of the query for the details of a queue. */
    public static QueueDetails details(Applied applied) {
        return QueueReplies.decodeDetails(applied.reply());
    }

    /** Of a listing with details. */
    public static QueueDetails.Page detailsPage(Applied applied) {
        return QueueReplies.decodeDetailsPage(applied.reply());
    }

    /** Of a message that was sent. */
    public static Sent sent(Applied applied) {
        return ChatCodec.decodeSent(applied.reply());
    }

    /** Of the query for one account. */
    public static AccountInfo account(Applied applied) {
        return ChatCodec.decodeAccountInfo(applied.reply());
    }

    /** Of a listing of accounts. */
    public static AccountPage accounts(Applied applied) {
        return ChatCodec.decodeAccountPage(applied.reply());
    }

    /** Of the query for messages. */
    public static InboxPage inbox(Applied applied) {
        return ChatCodec.decodeInboxPage(applied.reply());
    }

    /** Of the query for limits. */
    public static QueueLimits limits(Applied applied) {
        return QueueReplies.decodeLimits(applied.reply());
    }
}
