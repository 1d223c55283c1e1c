package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.FIRST;
import static org.ftqueue.internal.cluster.Level.SECOND;
import static org.ftqueue.internal.cluster.Level.THIRD;
import static org.ftqueue.internal.wire.QueueFields.label;
import static org.ftqueue.internal.wire.QueueFields.limits;
import static org.ftqueue.internal.wire.QueueFields.options;
import static org.ftqueue.internal.wire.QueueFields.ref;
import static org.ftqueue.internal.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.internal.wire.queue.Growth.always;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Create;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Pause;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Resume;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.SkipLost;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The operations that create, change, list and describe queues. Thread-safe. */
public final class ManagementOps {
    static final Rows ROWS = new Rows();

    public static final Op<Create, Long> CREATE = ROWS.command(
            new Op.Id(0x01, "create", FIRST),
            Create.class,
            (out, create) -> out.bytes8(create.label().utf8()),
            in -> new Create(label(in)),
            Rows.NUMBER,
            create -> Growth.adds(QueueRef.of(create.label()), 0, 0, 1, 0),
            (create, payload) -> "'" + create.label() + "'");

    public static final Op<Destroy, Long> DESTROY = ROWS.command(
            new Op.Id(0x02, "destroy", FIRST),
            Destroy.class,
            (out, destroy) -> ref(out, destroy.queue()).flag(destroy.onlyIfEmpty()),
            in -> new Destroy(ref(in), in.flag("only-if-empty")),
            Rows.NUMBER,
            always(Growth.Kind.CLEARS, 0),
            (destroy, payload) -> destroy.queue().toString());

    public static final Op<Purge, Long> PURGE = ROWS.command(
            new Op.Id(0x05, "purge", FIRST),
            Purge.class,
            (out, purge) -> ref(out, purge.queue()),
            in -> new Purge(ref(in)),
            Rows.NUMBER,
            always(Growth.Kind.CLEARS, 0),
            (purge, payload) -> purge.queue().toString());

    public static final Op<SetLimits, Void> SET_LIMITS = ROWS.command(
            new Op.Id(0x06, "set-limits", FIRST),
            SetLimits.class,
            (out, set) -> limits(out, set.limits()),
            in -> new SetLimits(limits(in)),
            Rows.NOTHING,
            always(KEEPS, 0),
            (set, payload) -> LimitsCodec.text(set.limits()));

    public static final Op<QueueCommand.ChangeLimits, QueueLimits> CHANGE_LIMITS = ROWS.command(
            new Op.Id(0x37, "set-limits", " for single limits", Level.SEVENTH),
            QueueCommand.ChangeLimits.class,
            LimitsCodec::write,
            LimitsCodec::read,
            QueueReplies::decodeLimits,
            always(KEEPS, 0),
            (change, payload) -> LimitsCodec.text(change));

    public static final Op<SetOptions, Void> SET_OPTIONS = ROWS.command(
            new Op.Id(0x0f, "set-options", SECOND),
            SetOptions.class,
            (out, set) -> options(ref(out, set.queue()), set.options()),
            in -> new SetOptions(ref(in), options(in)),
            Rows.NOTHING,
            always(KEEPS, 0),
            (set, payload) -> set.queue() + ": " + SettingTable.text(set.options()));

    public static final Op<Pause, Long> PAUSE = ROWS.command(
            new Op.Id(0x16, "pause", THIRD),
            Pause.class,
            (out, pause) -> ref(out, pause.queue()),
            in -> new Pause(ref(in)),
            Rows.NUMBER,
            always(KEEPS, 0),
            (pause, payload) -> pause.queue().toString());

    public static final Op<Resume, Long> RESUME = ROWS.command(
            new Op.Id(0x17, "resume", THIRD),
            Resume.class,
            (out, resume) -> ref(out, resume.queue()),
            in -> new Resume(ref(in)),
            Rows.NUMBER,
            always(KEEPS, 0),
            (resume, payload) -> resume.queue().toString());

    public static final Op<SkipLost, Long> SKIP_LOST = ROWS.command(
            new Op.Id(0x3f, "skip-lost", THIRD),
            SkipLost.class,
            (out, skip) -> ref(out, skip.queue()),
            in -> new SkipLost(ref(in)),
            Rows.NUMBER,
            always(KEEPS, 0),
            (skip, payload) -> skip.queue().toString());

    public static final Op<Configure, Void> CONFIGURE = ROWS.add(new Op<>(
            new Op.Id(0x19, "configure", THIRD),
            Configure.class,
            SettingTable::write,
            SettingTable::read,
            Rows.NOTHING,
            always(KEEPS, 0),
            (change, payload) -> SettingTable.text(change)));

    public static final Op<Query.Id, Long> ID = ROWS.query(
            new Op.Id(0x41, "id", FIRST),
            Query.Id.class,
            (out, id) -> out.bytes8(id.label().utf8()),
            in -> new Query.Id(label(in)),
            Rows.NUMBER);

    public static final Op<Query.Size, Long> SIZE = ROWS.query(
            new Op.Id(0x43, "size", FIRST),
            Query.Size.class,
            (out, size) -> ref(out, size.queue()),
            in -> new Query.Size(ref(in)),
            Rows.NUMBER);

    public static final Op<Query.ListQueues, QueuePage> LIST = ROWS.query(
            new Op.Id(0x44, "list", FIRST),
            Query.ListQueues.class,
            ManagementOps::write,
            ManagementOps::readList,
            QueueReplies::decodePage);

    public static final Op<Query.Limits, QueueLimits> LIMITS = ROWS.query(
            new Op.Id(0x45, "limits", FIRST),
            Query.Limits.class,
            (out, limits) -> {},
            in -> new Query.Limits(),
            QueueReplies::decodeLimits);

    public static final Op<Query.ListDetails, QueueDetails.Page> LIST_DETAILS = ROWS.query(
            new Op.Id(0x46, "list", " with details", SECOND),
            Query.ListDetails.class,
            (out, list) -> write(out, list.queues()),
            in -> new Query.ListDetails(readList(in)),
            QueueReplies::decodeDetailsPage);

    public static final Op<Query.Details, QueueDetails> DETAILS = ROWS.query(
            new Op.Id(0x47, "show", SECOND),
            Query.Details.class,
            (out, show) -> ref(out, show.queue()),
            in -> new Query.Details(ref(in)),
            QueueReplies::decodeDetails);

    public static final Op<Query.DescribeAll, QueueDetails.Page> DESCRIBE_ALL = ROWS.query(
            new Op.Id(0x48, "list", " with settings", THIRD),
            Query.DescribeAll.class,
            (out, list) -> write(out, list.queues()),
            in -> new Query.DescribeAll(readList(in)),
            QueueReplies::decodeDescriptions);

    public static final Op<Query.Describe, QueueDetails> DESCRIBE = ROWS.query(
            new Op.Id(0x49, "show", " with settings", THIRD),
            Query.Describe.class,
            (out, show) -> ref(out, show.queue()),
            in -> new Query.Describe(ref(in)),
            QueueReplies::decodeDescription);

    private ManagementOps() {}

    private static void write(WireWriter out, Query.ListQueues list) {
        out.u32(list.afterId()).u16(list.rows()).text16(list.glob());
    }

    private static Query.ListQueues readList(WireReader in) {
        int afterId = in.count32("after id", Integer.MAX_VALUE);
        int rows = in.u16("rows");
        String glob = in.text16("glob");
        if (glob.length() > Query.ListQueues.MAX_GLOB_BYTES) {
            throw new WireException("glob has more than " + Query.ListQueues.MAX_GLOB_BYTES + " characters");
        }
        return new Query.ListQueues(glob, afterId, rows);
    }
}
