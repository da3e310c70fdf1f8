// com.github.luben:zstd-jni:1.5.7-6
import com.example.parity.Pool;
import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdDictCompress;
import java.util.Arrays;

/** Zstandard: compresses data in native code. */
public class UseZstd {
    static final byte[] TEXT = "grid ".repeat(100).getBytes();
    static final ZstdDictCompress DICTIONARY = new ZstdDictCompress(TEXT, 3);

    static Object work() {
        byte[] packed = Zstd.compress(TEXT);
        return packed.length + " " + Arrays.equals(TEXT, Zstd.decompress(packed, TEXT.length))
                + Zstd.compress("grid grid".getBytes(), DICTIONARY).length;
    }

    public static void main(String[] args) throws Exception {
        ZstdDictCompress captured = new ZstdDictCompress(TEXT, 5);
        Pool.library(
                UseZstd::work,
                () -> Zstd.compress("grid grid".getBytes(), captured).length,
                () -> new com.github.luben.zstd.ZstdFrameProgression(9, 9, 4, 4, 0, 1),
                progress -> progress.getProduced());
    }
}
