package org.gridspace.server.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandCodecTest {
    private static final long SEED = Long.getLong("gridspace.codec.seed", 20_260_101L);
    private static final int ROUNDS = 20_000;

    @Test
    void samples_areOfEveryKind() {
        var kinds = new HashSet<Class<?>>();
        CommandSamples.all().forEach(command -> kinds.add(LoggedCommandFormat.typeOf(command)));
        assertThat(kinds).containsExactlyInAnyOrderElementsOf(RandomCommands.kinds());
    }

    /**
     * These bytes are stored in users' logs. Lines may be added to the golden file, but existing lines must never
     * change.
     */
    @Test
    void goldenBytes_areReadAsTheSamples() throws Exception {
        List<byte[]> golden = golden();
        List<Command> samples = CommandSamples.all();
        assertThat(golden).hasSameSizeAs(samples);
        for (int i = 0; i < golden.size(); i++) {
            assertThat(RandomCommands.same(CommandCodec.decode(golden.get(i)), samples.get(i)))
                    .as("%s", samples.get(i))
                    .isTrue();
            assertCanonical(golden.get(i));
        }
    }

    /** Returns the bytes of each sample in the oldest format that it has had. */
    private static List<byte[]> golden() throws IOException {
        return CommandSamples.golden("commands-1.txt")
                .lines()
                .map(line -> HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1)))
                .toList();
    }

    private static byte[] encode(Command command) {
        return CommandCodec.encode(command);
    }

    /** Decodes a command, which must be encoded as the same bytes unless its format is no longer written. */
    private static void assertCanonical(byte[] bytes) throws MalformedBytesException {
        Command read = CommandCodec.decode(bytes);
        if (bytes[1] == WireRequestFormat.KIND || !isWireMessage(read)) {
            assertThat(encode(read)).isEqualTo(bytes);
        }
    }

    private static boolean isWireMessage(Command command) {
        return command instanceof Command.OfSession asked && WireRequestFormat.isFor(asked.request());
    }

    /** Leaves out the requests of the first two versions, for which the generator ignores the limits of the wire. */
    @Test
    void randomCommands_readBack_areTheSame() throws Exception {
        for (int i = 0; i < ROUNDS; i++) {
            Command command = new RandomCommands(new Random(SEED + i)).next();
            if (!isWireMessage(command)
                    || ((Command.OfSession) command).request().since() >= WireRequestFormat.SINCE) {
                assertReadBack(command, "seed " + (SEED + i));
            }
        }
    }

    private static void assertReadBack(Command command, String which) throws MalformedBytesException {
        byte[] bytes = encode(command);
        Command read = CommandCodec.decode(bytes);
        assertThat(RandomCommands.same(read, command))
                .as("%s: %s", which, command)
                .isTrue();
        assertThat(encode(read)).as(which).isEqualTo(bytes);
    }

    @Test
    void cutCommand_isMalformedAtItsEnd() throws IOException {
        for (byte[] bytes : golden()) {
            for (int length = 0; length < bytes.length; length++) {
                byte[] cut = Arrays.copyOf(bytes, length);
                assertThatThrownBy(() -> CommandCodec.decode(cut))
                        .isInstanceOfSatisfying(
                                MalformedBytesException.class,
                                e -> assertThat(e.offset()).isLessThanOrEqualTo(cut.length));
            }
        }
    }

    @Test
    void longerCommand_isMalformed() {
        byte[] bytes = encode(new ServiceCommand.Tick());
        assertThatThrownBy(() -> CommandCodec.decode(Arrays.copyOf(bytes, bytes.length + 1)))
                .isInstanceOf(MalformedBytesException.class)
                .hasMessage("1 unexpected trailing bytes (at byte 2)");
    }

    /** Corrupted bytes must either be rejected or decode to a command that has exactly this encoding. */
    @Test
    void changedBytes_areRefusedOrAnotherCommand() throws IOException {
        var random = new Random(SEED);
        List<byte[]> samples = golden();
        int refused = 0;
        for (int i = 0; i < ROUNDS * 5; i++) {
            byte[] bytes = samples.get(random.nextInt(samples.size())).clone();
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            try {
                assertCanonical(bytes);
            } catch (MalformedBytesException e) {
                assertThat(e).hasMessageContaining("at byte");
                refused++;
            }
        }
        assertThat(refused).isBetween(ROUNDS, ROUNDS * 5 - ROUNDS / 10);
    }

    @Test
    void noise_isRefused() {
        var random = new Random(SEED);
        for (int i = 0; i < ROUNDS; i++) {
            byte[] noise = new byte[random.nextInt(60)];
            random.nextBytes(noise);
            if (noise.length > 0) {
                noise[0] = CommandCodec.VERSION;
            }
            try {
                assertCanonical(noise);
            } catch (MalformedBytesException e) {
                assertThat(e.offset()).isBetween(0L, 60L);
            }
        }
    }

    @Test
    void hugeCounts_allocateNothing() {
        String[] huge = {
            "0114ffffffff7f", // a session number with nothing after it
            "0117010100ffffffff07", // half a billion entries
            "01140101000100ffffff7f00", // 512 MiB of fields
            "01060101ffffffff07", // a huge count of acknowledged numbers
            "010700ffffffff0f", // a huge count of classes
            "013c01ffffffff0f", // a huge name
        };
        for (String hex : huge) {
            assertThatThrownBy(() -> CommandCodec.decode(HexFormat.of().parseHex(hex)))
                    .as(hex)
                    .isInstanceOf(MalformedBytesException.class);
        }
    }

    @Test
    void anotherVersion_isRefusedByName() {
        byte[] bytes = encode(new ServiceCommand.Tick());
        bytes[0] = 2;
        assertThatThrownBy(() -> CommandCodec.decode(bytes))
                .hasMessage("unsupported command format version 2; expected version 1 (at byte 1)");
    }

    @Test
    void largerValueThanAny_isNotWritten() {
        var listener = new byte[PackedFields.MAX_BYTES + 1];
        assertThatThrownBy(() -> encode(new Command.Origin(1, 1)
                        .asks(n -> new Request.DeliverDirectly(n, 1, "", listener, new byte[0]))))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
