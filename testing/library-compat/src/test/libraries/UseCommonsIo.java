// commons-io:commons-io:2.22.0
import com.example.parity.Pool;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.filefilter.FileFilterUtils;
import org.apache.commons.io.filefilter.IOFileFilter;
import org.apache.commons.io.filefilter.WildcardFileFilter;

/** Commons IO: writes, lists and copies files. */
public class UseCommonsIo {
    static final IOFileFilter TEXTS = FileFilterUtils.suffixFileFilter(".txt");

    static Object work() throws IOException {
        File folder = java.nio.file.Files.createTempDirectory("io").toFile();
        FileUtils.writeLines(new File(folder, "a.txt"), List.of("one", "two"));
        FileUtils.copyFile(new File(folder, "a.txt"), new File(folder, "b.dat"));
        Collection<File> texts = FileUtils.listFiles(folder, TEXTS, null);
        String answer = texts.size()
                + FileUtils.readFileToString(new File(folder, "b.dat"), StandardCharsets.UTF_8)
                + FileUtils.sizeOfDirectory(folder);
        FileUtils.deleteDirectory(folder);
        return answer;
    }

    public static void main(String[] args) throws Exception {
        IOFileFilter small =
                new WildcardFileFilter.Builder().setWildcards("a*", "b?").get();
        Pool.library(
                UseCommonsIo::work,
                () -> small.accept(new File("b1")) + " " + small.accept(new File("c")),
                () -> ByteOrderMark.UTF_8);
    }
}
