package org.ftqueue.statemachine.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.junit.jupiter.api.Test;

class ItemLogTest {
    private record Frozen(ItemLog log, List<byte[]> expected, long bytes) {}

    /** The live log goes on from the copy; the frozen one must stay what it was. */
    @Test
    void aFrozenLogStaysAsItWasWhileTheLiveOneGoesOn() throws IOException {
        for (long seed : Tier.seeds(200)) {
            Random random = new Random(seed);
            int longest = 1 << random.nextInt(13);
            ItemLog live = new ItemLog();
            Deque<byte[]> model = new ArrayDeque<>();
            List<Frozen> frozen = new ArrayList<>();
            for (int step = 0; step < 1_000; step++) {
                int dice = random.nextInt(100);
                if (dice < 50) {
                    byte[] item = new byte[random.nextInt(longest)];
                    random.nextBytes(item);
                    live.push(item);
                    model.add(item);
                } else if (dice < 80) {
                    if (!model.isEmpty()) {
                        assertThat(live.pop()).as("seed %s", seed).isEqualTo(model.poll());
                    }
                } else if (dice < 96) {
                    if (!model.isEmpty()) {
                        live.drop();
                        model.poll();
                    }
                } else if (dice < 97) {
                    live.clear();
                    model.clear();
                } else {
                    frozen.add(new Frozen(live, List.copyOf(model), bytes(model)));
                    live = live.copy();
                }
                assertThat(live.size()).isEqualTo(model.size());
            }
            frozen.add(new Frozen(live, List.copyOf(model), bytes(model)));
            for (Frozen each : frozen) {
                assertThat(read(each.log()))
                        .as("seed %s", seed)
                        .usingElementComparator(Arrays::compare)
                        .containsExactlyElementsOf(each.expected());
                assertThat(each.log().bytes()).isEqualTo(each.bytes());
                assertThat(writtenAndRead(each.log()).bytes()).isEqualTo(each.bytes());
                assertThat(read(writtenAndRead(each.log())))
                        .as("seed %s", seed)
                        .usingElementComparator(Arrays::compare)
                        .containsExactlyElementsOf(each.expected());
            }
        }
    }

    @Test
    void anyItemIsFoundByItsIndexInAFrozenLog() {
        Random random = new Random(Tier.seedOr(7));
        ItemLog live = new ItemLog();
        List<byte[]> all = new ArrayList<>();
        List<Frozen> frozen = new ArrayList<>();
        int first = 0;
        for (int step = 1; step <= 6_000; step++) {
            byte[] item = Arrays.copyOf(Item.of(step), random.nextInt(3) == 0 ? 5_000 : random.nextInt(300));
            live.push(item);
            all.add(item);
            if (random.nextInt(3) == 0) {
                live.drop();
                first++;
            }
            if (step % 1_000 == 0) {
                frozen.add(new Frozen(live, List.copyOf(all.subList(first, all.size())), 0));
                live = live.copy();
            }
        }
        for (Frozen each : frozen) {
            for (int index = 0; index < each.expected().size(); index++) {
                ItemLog.Cursor cursor = each.log().cursorAt(index);
                assertThat(cursor.next())
                        .as("index %s", index)
                        .isEqualTo(each.expected().get(index));
                assertThat(cursor.hasNext())
                        .isEqualTo(index + 1 < each.expected().size());
            }
        }
    }

    private static ItemLog writtenAndRead(ItemLog log) throws IOException {
        return ItemLog.read(new DataInputStream(new ByteArrayInputStream(written(log))), Item.MAX_BYTES);
    }

    private static byte[] written(ItemLog log) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        log.writeTo(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    /** Whatever the bytes are, there is an answer, and no memory is taken for what is only claimed. */
    @Test
    void damagedBytesAreRefused() throws IOException {
        ItemLog log = new ItemLog();
        for (int length : new int[] {3, 200, 40_000, 0, 7}) {
            log.push(new byte[length]);
        }
        byte[] good = written(log);
        for (int at : IntStream.concat(IntStream.range(0, 230), IntStream.range(good.length - 30, good.length))
                .toArray()) {
            byte[] bad = good.clone();
            bad[at] ^= (byte) 0x81;
            try {
                ItemLog read = ItemLog.read(new DataInputStream(new ByteArrayInputStream(bad)), 50_000);
                // A changed item is a matter for the checksum of the whole.
                assertThat(read.size()).isEqualTo(log.size());
            } catch (IOException refused) {
                assertThat(refused).isNotNull();
            }
        }
        assertThatThrownBy(() -> ItemLog.read(new DataInputStream(new ByteArrayInputStream(good)), 39_999))
                .isInstanceOf(IOException.class)
                .hasMessage("snapshot is damaged: an item of 40000 bytes");
    }

    private static long bytes(Iterable<byte[]> items) {
        long bytes = 0;
        for (byte[] item : items) {
            bytes += item.length;
        }
        return bytes;
    }

    @Test
    void everyLengthUpToTheLongestItemComesBack() {
        ItemLog log = new ItemLog();
        int[] lengths = {
            0,
            1,
            30,
            31,
            32,
            33,
            126,
            127,
            128,
            129,
            16_382,
            16_383,
            16_384,
            16_385,
            32_765,
            32_768,
            32_769,
            65_536,
            Item.MAX_BYTES - 1,
            Item.MAX_BYTES,
            0,
            1
        };
        Random random = new Random(Tier.seedOr(1));
        List<byte[]> items = new ArrayList<>();
        for (int length : lengths) {
            byte[] item = new byte[length];
            random.nextBytes(item);
            items.add(item);
            log.push(item);
        }
        assertThat(read(log)).usingElementComparator(Arrays::compare).containsExactlyElementsOf(items);
        for (byte[] item : items) {
            assertThat(log.pop()).isEqualTo(item);
        }
        assertThat(log.size()).isZero();
        assertThat(log.bytes()).isZero();
    }

    @Test
    void itemsThatJustFillAChunkAndOnesThatJustDoNotComeBack() {
        for (int length = 1; length <= 40; length++) {
            ItemLog log = new ItemLog();
            for (int i = 0; i < 5_000; i++) {
                log.push(new byte[] {(byte) i, (byte) (i >> 8)});
                log.push(new byte[length]);
            }
            for (int i = 0; i < 5_000; i++) {
                assertThat(log.pop()).containsExactly((byte) i, (byte) (i >> 8));
                assertThat(log.pop()).hasSize(length);
            }
        }
    }

    @Test
    void anEmptyLogHasNothingToPop() {
        ItemLog log = new ItemLog();
        assertThatThrownBy(log::pop).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(log::drop).isInstanceOf(IllegalStateException.class);
        log.push(new byte[1]);
        log.pop();
        assertThatThrownBy(log::pop).isInstanceOf(IllegalStateException.class);
    }

    /** Measured by the capacity of the chunks, so that it does not depend on the collector. */
    @Test
    void aMillionSmallIntsTakeLittleMoreThanTheirDigits() throws Exception {
        ItemLog log = new ItemLog();
        for (int i = 0; i < 1_000_000; i++) {
            log.push(Item.of(i));
        }
        Chunks chunks = chunks(log);
        assertThat(chunks.capacity()).isLessThan(16_000_000 / 2);
        assertThat(chunks.count()).as("objects that the collector has to visit").isLessThan(1_000);
    }

    @Test
    void largerItemsTakeLittleMoreThanTheirBytesOfWhateverSizeTheyAre() throws Exception {
        for (int length : new int[] {100, 1_000, 4_095, 4_096, 5_000, 10_000, 16_384, 20_000, 100_000}) {
            ItemLog alike = new ItemLog();
            ItemLog betweenSmallOnes = new ItemLog();
            for (int i = 0; i < 4_000_000 / length; i++) {
                alike.push(new byte[length]);
                betweenSmallOnes.push(new byte[length]);
                betweenSmallOnes.push(new byte[20]);
            }
            for (ItemLog log :
                    List.of(alike, betweenSmallOnes, writtenAndRead(alike), writtenAndRead(betweenSmallOnes))) {
                assertThat(chunks(log).capacity()).as("%s bytes", length).isLessThan(log.bytes() * 115 / 100 + 32_768);
            }
        }
    }

    /** What a push and a pop allocate is counted, not how long they take: neither touches more when more is there. */
    @Test
    void aPushAndAPopCostTheSameAtAnyDepth() {
        long shallow = bytesAllocatedByPushesAndPops(1);
        long deep = bytesAllocatedByPushesAndPops(2_000_000);
        assertThat(deep).isLessThan(shallow + shallow / 2);
    }

    private static long bytesAllocatedByPushesAndPops(int depth) {
        ItemLog log = new ItemLog();
        for (int i = 0; i < depth; i++) {
            log.push(new byte[4]);
        }
        byte[] item = new byte[4];
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long self = Thread.currentThread().getId();
        long before = threads.getThreadAllocatedBytes(self);
        for (int i = 0; i < 20_000; i++) {
            log.push(item);
            log.pop();
        }
        return threads.getThreadAllocatedBytes(self) - before;
    }

    @Test
    void whatWasPoppedIsNotKept() throws Exception {
        ItemLog log = new ItemLog();
        log.push(new byte[1000]);
        for (int i = 0; i < 1_000_000; i++) {
            log.push(new byte[1000]);
            log.pop();
            if (i % 100_000 == 0) {
                assertThat(chunks(log).capacity()).isLessThan(4 * 32_768);
            }
        }
    }

    private record Chunks(long count, long capacity) {}

    private static Chunks chunks(ItemLog log) throws Exception {
        long count = 0;
        long capacity = 0;
        for (Object chunk = field(log, "head"); chunk != null; chunk = field(chunk, "next")) {
            count++;
            capacity += ((byte[]) field(chunk, "content")).length;
        }
        return new Chunks(count, capacity);
    }

    private static Object field(Object of, String name) throws ReflectiveOperationException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(of);
    }

    private static List<byte[]> read(ItemLog log) {
        List<byte[]> items = new ArrayList<>();
        ItemLog.Cursor cursor = log.cursor();
        while (cursor.hasNext()) {
            items.add(cursor.next());
        }
        return items;
    }
}
