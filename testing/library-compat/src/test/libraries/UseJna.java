// net.java.dev.jna:jna:5.18.1
import com.example.parity.Pool;
import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;

/** JNA: calls functions of the C library. */
public class UseJna {
    static final C LIBRARY = Native.load("c", C.class);

    public interface C extends Library {
        int abs(int n);

        int atoi(String text);
    }

    static Object work() {
        try (Memory memory = new Memory(8)) {
            memory.setLong(0, 42);
            return LIBRARY.abs(-7) + LIBRARY.atoi("35") + " " + memory.getLong(0);
        }
    }

    public static void main(String[] args) throws Exception {
        NativeLong captured = new NativeLong(5);
        Pool.library(UseJna::work, () -> captured.longValue(), () -> new NativeLong(6));
    }
}
