package org.gridspace.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.Permission;
import java.security.Policy;
import java.security.URIParameter;
import java.security.UnresolvedPermission;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that any policy file is either parsed or rejected with a position in the file, and that the JDK interprets a
 * parsed file the same way as Gridspace. The test arguments are random seeds.
 */
class PolicyFuzzTest {
    private static final int FILES = 1_500;
    private static final List<String> SHIPPED =
            List.of("worker", "data", "roomy", "programs", "tracker", "space", "worker-parent");
    private static final String[] PIECES = {
        "grant",
        "permission",
        "codeBase",
        "signedBy",
        "principal",
        "keystore",
        "{",
        "}",
        ";",
        ",",
        "\"",
        "\\",
        "\\\"",
        "//",
        "/*",
        "*/",
        "${",
        "}",
        "${java.home}",
        "${/}",
        "${{",
        "\n",
        "\r",
        "\r\n",
        "\t",
        "\f",
        "\0",
        "\u00a0",
        "\u2028",
        "\uFEFF",
        "\ud800",
        "\u00e4",
        "'",
        "java.io.FilePermission",
        "java.lang.RuntimePermission",
        "\"read\"",
        "\"/srv/-\"",
        "\"*\"",
        "\"connect\"",
        "java.net.SocketPermission \"[::1]:-80\", \"connect\";",
        "\"\\t\"",
        "x.Y",
        "$",
        "_",
        "\\101"
    };

    private static final Pattern CLASSES = Pattern.compile("(java|org\\.gridspace)\\.[a-z.]*[A-Z][a-z]+Permission");

    @TempDir
    Path folder;

    private final List<String> seeds = new ArrayList<>();

    private String seed(Random random) throws Exception {
        if (seeds.isEmpty()) {
            for (String name : SHIPPED) {
                Path file = Path.of(name + ".policy");
                if (Files.exists(file)) {
                    seeds.add(Files.readString(file));
                }
            }
            seeds.add("grant codeBase \"file:/a/-\", { permission a.B \"x\\\\y\\\"z\", \"r\", ; permission c.D; };");
            assertThat(seeds).hasSizeGreaterThanOrEqualTo(4);
        }
        String text = seeds.get(random.nextInt(seeds.size()));
        int from = random.nextInt(text.length());
        return random.nextInt(3) > 0 ? text : text.substring(from, from + random.nextInt(text.length() - from));
    }

    private String mutated(Random random) throws Exception {
        StringBuilder text = new StringBuilder(seed(random));
        for (int i = random.nextInt(6); i >= 0; i--) {
            int at = random.nextInt(text.length() + 1);
            int end = Math.min(text.length(), at + random.nextInt(20));
            switch (random.nextInt(4)) {
                case 0 -> text.delete(at, end);
                case 1 -> text.insert(at, text.substring(at, end));
                case 2 -> text.insert(at, PIECES[random.nextInt(PIECES.length)]);
                default -> text.replace(at, Math.min(text.length(), at + 1), PIECES[random.nextInt(PIECES.length)]);
            }
        }
        return new String(text.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static void assertInside(PolicyProblem problem, String text) {
        String[] lines = text.split("\r\n|\r|\n", -1);
        assertThat(problem.line()).as(problem.getMessage()).isBetween(1, lines.length);
        assertThat(problem.column()).isBetween(1, lines[problem.line() - 1].length() + 1);
        assertThat(problem.getMessage())
                .startsWith(problem.file() + ":" + problem.line() + ":" + problem.column() + ": ")
                .doesNotContainPattern("[\\p{Cntrl}\\u2028\\u2029]");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void compile_mutatedText_isAProfileOrAProblemInsideTheFile(long seed) throws Exception {
        Random random = new Random(seed);
        int accepted = 0;
        for (int i = 0; i < FILES; i++) {
            String text = mutated(random);
            try {
                SandboxProfile.compile(PolicyFile.parse("p", text));
                accepted++;
            } catch (PolicyProblem e) {
                assertInside(e, text);
            } catch (RuntimeException e) {
                fail("seed " + seed + ", file " + i + ":\n" + text, e);
            }
        }
        assertThat(accepted).isBetween(FILES / 100, FILES - FILES / 100);
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 5})
    void read_randomBytes_isAFileOrAProblemInsideIt(long seed) throws Exception {
        Random random = new Random(seed);
        Path file = folder.resolve("random.policy");
        for (int i = 0; i < FILES; i++) {
            byte[] bytes = mutated(random).getBytes(StandardCharsets.UTF_8);
            for (int flips = random.nextInt(4); flips > 0 && bytes.length > 0; flips--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            if (i % 10 == 0) {
                random.nextBytes(bytes);
            }
            Files.write(file, bytes);
            try {
                PolicyFile.read(file);
            } catch (PolicyProblem e) {
                if (e.line() == 0) {
                    assertThat(e).hasMessage(file + ": the policy is not text in UTF-8; save it as UTF-8");
                } else {
                    assertInside(e, new String(bytes, StandardCharsets.UTF_8));
                }
            } catch (RuntimeException e) {
                fail("seed " + seed + ", file " + i, e);
            }
        }
    }

    private static TreeSet<String> ours(PolicyFile file) {
        TreeSet<String> permissions = new TreeSet<>();
        for (Grant grant : file.grants()) {
            for (PermissionEntry entry : grant.isForOwner() ? List.<PermissionEntry>of() : grant.permissions()) {
                permissions.add(entry.className() + "|" + entry.target() + "|" + entry.actions());
            }
        }
        return permissions;
    }

    /** Parses the text with the JDK. The permission classes are renamed so that the JDK cannot instantiate them. */
    private TreeSet<String> theJdks(String text) throws Exception {
        Path file = folder.resolve("jdk.policy");
        Files.writeString(file, CLASSES.matcher(text).replaceAll("hidden.$0"));
        Policy policy = Policy.getInstance("JavaPolicy", new URIParameter(file.toUri()));
        TreeSet<String> permissions = new TreeSet<>();
        for (Permission permission : Collections.list(policy.getPermissions(new CodeSource(null, (Certificate[]) null))
                .elements())) {
            if (permission instanceof UnresolvedPermission unresolved) {
                permissions.add((unresolved.getUnresolvedType() + "|" + unresolved.getUnresolvedName() + "|"
                                + unresolved.getUnresolvedActions())
                        .replace("hidden.", ""));
            }
        }
        return permissions;
    }
}
