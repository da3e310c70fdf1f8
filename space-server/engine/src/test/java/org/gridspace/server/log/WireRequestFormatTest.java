package org.gridspace.server.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;
import org.junit.jupiter.api.Test;

class WireRequestFormatTest {
    private static final long SEED = Long.getLong("gridspace.codec.seed", 20_260_101L);
    private static final int ROUNDS = 50_000;
    private static final int SESSION = 3;

    private static byte[] message(Request request) {
        var out = new WireWriter(64);
        RequestCodec.writeMessage(request, out);
        return out.toByteArray();
    }

    private static byte[] logged(Operation request) {
        return CommandCodec.encode(new Command.OfSession(SESSION, request));
    }

    /** Returns the sample requests that a client can send, plus a valid substitute for the ReadContents sample. */
    private static List<Operation> requests() {
        List<Operation> all = new ArrayList<>(List.of(new Request.ReadContents(300, 4, 1_000_000, 256)));
        for (Command command : CommandSamples.all()) {
            if (command instanceof Command.OfSession asked && WireRequestFormat.isFor(asked.request())) {
                Operation request = asked.request();
                boolean isNegative = request instanceof Request.ReadContents read && read.count() < 0
                        || request instanceof Request.Match match && match.timeoutMillis() < 0;
                if (!isNegative) {
                    all.add(request);
                }
            }
        }
        return all;
    }

    /**
     * These bytes are stored in users' logs. Lines may be added to the golden file, but existing lines must never
     * change.
     */
    @Test
    void requests_haveTheirGoldenBytes() throws Exception {
        var lines = new StringBuilder();
        for (Operation request : requests()) {
            lines.append(request.getClass().getSimpleName())
                    .append(": ")
                    .append(HexFormat.of().formatHex(logged(request)))
                    .append('\n');
        }
        assertThat(lines.toString()).isEqualTo(CommandSamples.golden("commands-3.txt"));
    }

    /** A log entry that a replica cannot read would stop the space permanently. */
    @Test
    void whateverTheWireAccepts_isKeptAsItCameAndReadAgain() throws Exception {
        var random = new Random(SEED);
        List<Operation> requests = requests();
        int accepted = 0;
        for (int i = 0; i < ROUNDS; i++) {
            byte[] sent = message(requests.get(i % requests.size()));
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                sent[random.nextInt(sent.length)] = (byte) random.nextInt(256);
            }
            if (received(sent) instanceof Operation request && WireRequestFormat.isFor(request)) {
                byte[] bytes = logged(request);
                assertThat(Arrays.copyOfRange(bytes, 3, bytes.length))
                        .as("seed %d, round %d", SEED, i)
                        .isEqualTo(sent);
                assertThat(RandomCommands.same(CommandCodec.decode(bytes), new Command.OfSession(SESSION, request)))
                        .as("seed %d, round %d", SEED, i)
                        .isTrue();
                accepted++;
            }
        }
        assertThat(accepted).isGreaterThan(ROUNDS / 2);
    }

    private static Request received(byte[] message) {
        try {
            return RequestCodec.readMessage(new WireReader(message, 0, message.length));
        } catch (WireFormatException e) {
            return null;
        }
    }

    @Test
    void guardedRequest_thatItsLeasesMakeLongerThanAFrame_isReadAgain() throws Exception {
        var entry = new NewEntry(1, new byte[WireLimits.FRAME_BYTES / 64], 60_000);
        var write = new Request.WriteBatch(1, 0, Collections.nCopies(64, entry));
        byte[] bytes = logged(new Request.Guarded(List.of(new Request.Guard("scene", 1)), write));
        assertThat(bytes.length).isGreaterThan(WireLimits.FRAME_BYTES);
        assertThat(Arrays.equals(CommandCodec.encode(CommandCodec.decode(bytes)), bytes))
                .isTrue();
    }

    @Test
    void message_thatIsNoOperation_isMalformed() {
        byte[] bytes =
                HexFormat.of().parseHex("016403" + HexFormat.of().formatHex(message(new Request.CloseSession(1))));
        assertThatThrownBy(() -> CommandCodec.decode(bytes))
                .isInstanceOf(MalformedBytesException.class)
                .hasMessageContaining("not valid as a wire message in the log");
    }
}
