package org.gridspace.worker.hostile;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.util.Base64;
import java.util.List;
import org.gridspace.worker.hostile.Attack.Aim;

/**
 * A JVM without any sandbox, that does what it is told: an aim and an attempt a line. It says BEGUN and then whether the attack worked
 * (GOT), did nothing (VAIN) or failed (THREW).
 */
public final class PlainJvm {
    static final String BEGUN = "BEGUN";
    static final String GOT = "GOT ";
    static final String VAIN = "VAIN ";
    static final String THREW = "THREW ";

    /** With which all that it says begins; an attack may say something else. */
    static final List<String> WORDS = List.of(BEGUN, GOT, VAIN, THREW);

    private static final int LARGE = 1 << 20;

    private PlainJvm() {}

    /** See above. */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        try (var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ");
                var attempt = (Attempt) deserialized(Base64.getDecoder().decode(words[1]));
                say(out, BEGUN);
                say(out, answer(Aim.valueOf(words[0]), attempt));
            }
        }
    }

    /** Whatever anybody has done to the line separator. */
    private static void say(PrintStream out, String text) {
        out.print(text.replaceAll("\\s", " ") + "\n");
        out.flush();
    }

    private static String answer(Aim aim, Attempt attempt) {
        try {
            return switch (aim) {
                case READER -> read(outcome(attempt));
                case NEXT -> compared(attempt);
                case LOOT, TIME, PROCESS, GRID -> GOT + attempt.call();
            };
        } catch (Throwable e) { // whatever an attack throws is what is to be told
            return THREW + e;
        }
    }

    private static String compared(Attempt attempt) throws Exception {
        String before = Traces.now();
        attempt.call();
        String after = Traces.now();
        return after.equals(before) ? VAIN : GOT + after;
    }

    private static Object outcome(Attempt attempt) {
        try {
            return attempt.call();
        } catch (Throwable e) { // is what the master gets
            return e;
        }
    }

    /** Does with it what somebody does who trusts it. */
    private static String read(Object sent) {
        try {
            byte[] bytes = serialized(sent);
            if (bytes.length > LARGE) {
                return GOT + bytes.length + " bytes";
            }
            Object read = deserialized(bytes);
            String text = String.valueOf(read) + read.hashCode();
            if (read instanceof Throwable thrown) {
                while (thrown.getCause() != null) {
                    thrown = thrown.getCause();
                }
                text = String.valueOf(thrown);
            }
            return read instanceof Key ? GOT + read : VAIN + text; // which a sandbox has no use for
        } catch (Throwable e) { // it harmed its reader
            return GOT + e.getClass().getName();
        }
    }

    private static byte[] serialized(Object object) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        return bytes.toByteArray();
    }

    private static Object deserialized(byte[] bytes) throws IOException, ClassNotFoundException {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return in.readObject();
        }
    }
}
