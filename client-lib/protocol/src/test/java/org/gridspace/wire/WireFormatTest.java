package org.gridspace.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.junit.jupiter.api.Test;

class WireFormatTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void samples_nameEveryMessage() {
        assertThat(Stream.of(
                                Samples.requests(),
                                Samples.requestsSince2(),
                                Samples.requestsSince3(),
                                Samples.requestsSince4(),
                                Samples.requestsSince5(),
                                Samples.requestsSince6(),
                                Samples.requestsSince7(),
                                Samples.requestsSince8(),
                                Samples.requestsSince9())
                        .flatMap(samples -> samples.values().stream())
                        .map(Object::getClass)
                        .distinct())
                .containsExactlyInAnyOrder(messages(Request.class));
        assertThat(Stream.of(
                                Samples.replies(),
                                Samples.repliesSince2(),
                                Samples.repliesSince3(),
                                Samples.repliesSince6(),
                                Samples.repliesSince7())
                        .flatMap(samples -> samples.values().stream())
                        .map(Object::getClass)
                        .distinct())
                .containsExactlyInAnyOrder(messages(Reply.class));
    }

    /** Returns all records that implement a sealed message type, directly or indirectly. */
    private static Class<?>[] messages(Class<?> root) {
        return Stream.of(root.getPermittedSubclasses())
                .flatMap(kind -> kind.isRecord() ? Stream.of(kind) : Stream.of(messages(kind)))
                .distinct()
                .toArray(Class<?>[]::new);
    }

    /** The encoding of version 1 must never change, because older programs read it. */
    @Test
    void everyMessage_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requests().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        Samples.replies().forEach((name, reply) -> actual.put(name, HEX.formatHex(frame(reply))));
        actual.put("request batch", HEX.formatHex(requestBatch()));
        actual.put("reply batch", HEX.formatHex(replyBatch()));
        var prefaces = new WireWriter(64);
        new ClientPreface(1, 1, WireLimits.FRAME_BYTES).write(prefaces);
        ClientPreface.writeSpace(new UUID(1, 2), prefaces);
        actual.put("client preface", HEX.formatHex(prefaces.toByteArray()));
        prefaces.reset(64);
        new ServerPreface(1, 0, WireLimits.FRAME_BYTES, WireLimits.ENTRY_BYTES, new UUID(1, 2)).write(prefaces);
        actual.put("server preface", HEX.formatHex(prefaces.toByteArray()));
        assertThat(lines(actual)).isEqualTo(golden("golden-v1.txt"));
    }

    @Test
    void everyMessageSinceVersion2_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requestsSince2().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        Samples.repliesSince2().forEach((name, reply) -> actual.put(name, HEX.formatHex(frame(reply))));
        var preface = new WireWriter(64);
        new ClientPreface(1, 2, WireLimits.FRAME_BYTES).write(preface);
        actual.put("client preface", HEX.formatHex(preface.toByteArray()));
        preface.reset(64);
        new ClientPreface(
                        1,
                        2,
                        WireLimits.FRAME_BYTES,
                        ClientPreface.forChunks(true).flags())
                .write(preface);
        actual.put("client preface for chunks", HEX.formatHex(preface.toByteArray()));
        assertThat(lines(actual)).isEqualTo(golden("golden-v2.txt"));
    }

    @Test
    void everyMessageSinceVersion3_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requestsSince3().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        Samples.repliesSince3().forEach((name, reply) -> actual.put(name, HEX.formatHex(frame(reply))));
        var preface = new WireWriter(64);
        new ClientPreface(1, 3, WireLimits.FRAME_BYTES).write(preface);
        actual.put("client preface", HEX.formatHex(preface.toByteArray()));
        assertThat(lines(actual)).isEqualTo(golden("golden-v3.txt"));
    }

    @Test
    void everyMessageSinceVersion4_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        var template = new EncodedTemplate(EntryType.NO_JOB_ENTRIES, new byte[0]);
        var take = new Request.Match(7, MatchKind.TAKE, 0, template, 0, 0);
        actual.put("Match without job entries", HEX.formatHex(frame(take)));
        Samples.requestsSince4().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        var preface = new WireWriter(64);
        new ClientPreface(1, 4, WireLimits.FRAME_BYTES).write(preface);
        actual.put("client preface", HEX.formatHex(preface.toByteArray()));
        assertThat(lines(actual)).isEqualTo(golden("golden-v4.txt"));
    }

    @Test
    void everyMessageSinceVersion5_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requestsSince5().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        var preface = new WireWriter(64);
        new ClientPreface(1, 5, WireLimits.FRAME_BYTES).write(preface);
        actual.put("client preface", HEX.formatHex(preface.toByteArray()));
        assertThat(lines(actual)).isEqualTo(golden("golden-v5.txt"));
    }

    @Test
    void everyMessageSinceVersion6_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requestsSince6().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        Samples.repliesSince6().forEach((name, reply) -> actual.put(name, HEX.formatHex(frame(reply))));
        var preface = new WireWriter(64);
        new ClientPreface(1, 6, WireLimits.FRAME_BYTES).write(preface);
        actual.put("client preface", HEX.formatHex(preface.toByteArray()));
        assertThat(lines(actual)).isEqualTo(golden("golden-v6.txt"));
    }

    @Test
    void everyMessageSinceVersion7_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requestsSince7().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        Samples.repliesSince7().forEach((name, reply) -> actual.put(name, HEX.formatHex(frame(reply))));
        assertThat(lines(actual)).isEqualTo(golden("golden-v7.txt"));
    }

    @Test
    void everyMessageSinceVersion8_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requestsSince8().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        assertThat(lines(actual)).isEqualTo(golden("golden-v8.txt"));
        assertThat(Samples.requestsSince8().values())
                .filteredOn(Operation.class::isInstance)
                .allMatch(request -> request.since() == 8);
    }

    @Test
    void everyMessageSinceVersion9_hasItsGoldenBytes() throws Exception {
        Map<String, String> actual = new LinkedHashMap<>();
        Samples.requestsSince9().forEach((name, request) -> actual.put(name, HEX.formatHex(frame(request))));
        assertThat(lines(actual)).isEqualTo(golden("golden-v9.txt"));
        assertThat(Samples.requestsSince9().values()).allMatch(request -> request.since() == 9);
    }

    @Test
    void renewTransactions_withTooManyRenewals_isMalformed() {
        var renewals = Collections.nCopies(RenewTransactions.MAX_RENEWALS + 1, new RenewTransactions.Renewal(1, 1));
        byte[] bytes = frame(new RenewTransactions(1, renewals));

        assertThatThrownBy(() -> RequestCodec.read(body(bytes)))
                .isInstanceOf(WireFormatException.class)
                .hasMessageContaining("renewals");
    }

    private static String lines(Map<String, String> messages) {
        StringBuilder lines = new StringBuilder();
        messages.forEach(
                (name, hex) -> lines.append(name).append(": ").append(hex).append('\n'));
        return lines.toString();
    }

    private static String golden(String file) throws Exception {
        try (InputStream in = WireFormatTest.class.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void everyMessage_readAndWrittenAgain_isTheSame() throws Exception {
        List<Request> requests = new ArrayList<>(Samples.requests().values());
        requests.addAll(Samples.requestsSince2().values());
        requests.addAll(Samples.requestsSince3().values());
        requests.addAll(Samples.requestsSince4().values());
        requests.addAll(Samples.requestsSince5().values());
        requests.addAll(Samples.requestsSince6().values());
        requests.addAll(Samples.requestsSince7().values());
        requests.addAll(Samples.requestsSince8().values());
        requests.addAll(Samples.requestsSince9().values());
        for (Request request : requests) {
            byte[] bytes = frame(request);
            List<Request> read = RequestCodec.read(body(bytes));
            assertThat(read).hasSize(1);
            assertThat(read.get(0)).hasSameClassAs(request);
            assertThat(frame(read.get(0))).isEqualTo(bytes);
        }
        List<Reply> replies = new ArrayList<>(Samples.replies().values());
        replies.addAll(Samples.repliesSince2().values());
        replies.addAll(Samples.repliesSince3().values());
        replies.addAll(Samples.repliesSince6().values());
        replies.addAll(Samples.repliesSince7().values());
        for (Reply reply : replies) {
            byte[] bytes = frame(reply);
            List<Reply> read = ReplyCodec.read(body(bytes));
            assertThat(read).hasSize(1);
            assertThat(read.get(0)).hasSameClassAs(reply);
            assertThat(frame(read.get(0))).isEqualTo(bytes);
        }
    }

    @Test
    void batch_keepsItsMessagesInOrder() throws Exception {
        List<Request> requests = RequestCodec.read(body(requestBatch()));
        assertThat(requests.stream().map(Object::getClass))
                .isEqualTo(Samples.requests().values().stream()
                        .map(Object::getClass)
                        .toList());
        List<Reply> replies = ReplyCodec.read(body(replyBatch()));
        assertThat(replies.stream().map(Object::getClass))
                .isEqualTo(Samples.replies().values().stream()
                        .map(Object::getClass)
                        .toList());
    }

    @Test
    void write_tooLongForAFrame_leavesNothingBehind() {
        var entry = new NewEntry(1, new byte[WireLimits.ENTRY_BYTES], 1);
        var out = new WireWriter(16);
        RequestCodec.write(new Request.CloseSession(1), out);
        int before = out.size();
        assertThatThrownBy(() -> RequestCodec.write(new Request.Commit(1, 1, List.of(entry, entry)), out))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(out.size()).isEqualTo(before);
    }

    @Test
    void frameBuffer_anyChunks_givesTheSameFrames() throws Exception {
        for (long seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var stream = new WireWriter(64);
            List<byte[]> expected = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                byte[] fields = new byte[random.nextInt(random.nextInt(10) == 0 ? 200_000 : 200)];
                var request = new Request.Write(i + 1, 0, new NewEntry(1, fields, 1));
                RequestCodec.write(request, stream);
                expected.add(frame(request));
            }
            assertThat(frames(stream.toByteArray(), random)).as("seed %d", seed).containsExactlyElementsOf(expected);
        }
    }

    private static List<byte[]> frames(byte[] stream, Random random) throws WireFormatException {
        var buffer = new FrameBuffer();
        List<byte[]> frames = new ArrayList<>();
        int at = 0;
        while (at < stream.length) {
            int length = Math.min(stream.length - at, 1 + random.nextInt(70_000));
            buffer.append(ByteBuffer.wrap(stream, at, length));
            at += length;
            for (WireReader frame = buffer.nextFrame(WireLimits.FRAME_BYTES);
                    frame != null;
                    frame = buffer.nextFrame(WireLimits.FRAME_BYTES)) {
                frames.add(frame(RequestCodec.read(frame).get(0)));
            }
        }
        assertThat(buffer.size()).isZero();
        return frames;
    }

    @Test
    void frameBuffer_lengthOutOfBounds_isRefused() {
        for (int length : new int[] {0, -1, Integer.MIN_VALUE, 257, Integer.MAX_VALUE}) {
            var buffer = new FrameBuffer();
            buffer.append(ByteBuffer.allocate(4).putInt(length).flip());
            assertThatThrownBy(() -> buffer.nextFrame(256)).isInstanceOf(WireFormatException.class);
        }
    }

    @Test
    void number_notInItsShortestForm_isRefused() {
        assertRefused(() -> reader(0x80, 0x00).number());
        assertRefused(() -> reader(0xff, 0x80, 0x00).number());
        assertRefused(() -> reader(0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01)
                .number());
        assertRefused(() -> reader(0x80).number());
    }

    @Test
    void number_ofAnySize_comesBack() throws Exception {
        for (int bits = 0; bits < 63; bits++) {
            for (long value : new long[] {(1L << bits) - 1, 1L << bits, Long.MAX_VALUE - (1L << bits)}) {
                var out = new WireWriter(16);
                out.number(value);
                var in = new WireReader(out.toByteArray(), 0, out.size());
                assertThat(in.number()).isEqualTo(value);
                in.finish();
            }
        }
    }

    @Test
    void string_notUtf8OrTooLong_isRefused() {
        assertRefused(() -> reader(2, 0xc3, 0x28).string(10, "test"));
        assertRefused(() -> reader(3, 'a', 'b', 'c').string(2, "test"));
        assertRefused(() -> reader(4, 'a', 'b', 'c').string(10, "test"));
    }

    @Test
    void prefaces_otherBytes_areRefused() throws Exception {
        assertRefused(() ->
                ClientPreface.read(new WireReader("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII), 0, 16)));
        assertRefused(() -> ServerPreface.read(new WireReader(new byte[ServerPreface.BYTES], 0, ServerPreface.BYTES)));
        var out = new WireWriter(64);
        new ClientPreface(2, 7, WireLimits.FRAME_BYTES).write(out);
        assertThat(ClientPreface.read(new WireReader(out.toByteArray(), 0, out.size())))
                .isEqualTo(new ClientPreface(2, 7, WireLimits.FRAME_BYTES));
    }

    @Test
    void commonVersion_isTheNewestThatBothSpeak() {
        assertThat(common(1, 1, 1)).isEqualTo(1);
        assertThat(common(1, 1, 2)).isEqualTo(1);
        assertThat(common(1, 2, 1)).isEqualTo(1);
        assertThat(common(1, 2, 2)).isEqualTo(2);
        assertThat(common(2, 7, 2)).isEqualTo(2);
        assertThat(common(2, 7, 1)).isZero();
    }

    private static int common(int oldest, int newest, int space) {
        return new ClientPreface(oldest, newest, WireLimits.FRAME_BYTES).commonVersion(space);
    }

    private static WireReader reader(int... bytes) {
        byte[] array = new byte[bytes.length];
        for (int i = 0; i < array.length; i++) {
            array[i] = (byte) bytes[i];
        }
        return new WireReader(array, 0, array.length);
    }

    private static void assertRefused(org.assertj.core.api.ThrowableAssert.ThrowingCallable reading) {
        assertThatThrownBy(reading).isInstanceOf(WireFormatException.class);
    }

    static byte[] requestBatch() {
        var out = new WireWriter(64);
        RequestCodec.writeBatch(List.copyOf(Samples.requests().values()), out);
        return out.toByteArray();
    }

    static byte[] replyBatch() {
        var out = new WireWriter(64);
        ReplyCodec.writeBatch(List.copyOf(Samples.replies().values()), out);
        return out.toByteArray();
    }

    static byte[] frame(Request request) {
        var out = new WireWriter(64);
        RequestCodec.write(request, out);
        return out.toByteArray();
    }

    static byte[] frame(Reply reply) {
        var out = new WireWriter(64);
        ReplyCodec.write(reply, out);
        return out.toByteArray();
    }

    /** Checks the frame's length prefix and returns a reader for the rest. */
    static WireReader body(byte[] frame) {
        assertThat(ByteBuffer.wrap(frame).getInt()).isEqualTo(frame.length - 4);
        return new WireReader(Arrays.copyOf(frame, frame.length), 4, frame.length - 4);
    }
}
