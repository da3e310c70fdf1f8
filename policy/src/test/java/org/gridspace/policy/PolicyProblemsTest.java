package org.gridspace.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that all problems are reported at once for policy files that were written for other programs. */
class PolicyProblemsTest {
    @TempDir
    Path folder;

    private List<String> problems(byte[] bytes) throws Exception {
        Path file = Files.write(folder.resolve("p"), bytes);
        PolicyProblem problem = catchThrowableOfType(PolicyProblem.class, () -> SandboxProfile.read(file));
        return problem.all().stream()
                .map(each -> each.getMessage().substring(folder.toString().length() + 1))
                .toList();
    }

    private void assertProblems(String text, String... starts) throws Exception {
        List<String> problems = problems(text.getBytes(StandardCharsets.UTF_8));
        assertThat(problems).hasSameSizeAs(starts);
        for (int i = 0; i < starts.length; i++) {
            assertThat(problems.get(i)).startsWith(starts[i]);
        }
    }

    @Test
    void read_servletContainersPolicy_tellsAllWithTheirPlaces() throws Exception {
        assertProblems(
                """
                // ========== SYSTEM CODE PERMISSIONS ==========
                grant codeBase "file:${catalina.home}/bin/bootstrap.jar" {
                        permission java.security.AllPermission;
                };
                grant codeBase "war:file:${catalina.base}/webapps/examples.war*/-" {
                        permission java.io.FilePermission
                            "${catalina.base}${file.separator}logs",
                            "read, execute";
                };
                grant {
                    permission java.util.PropertyPermission "java.naming.*", "read";
                    permission java.lang.RuntimePermission "getAttribute";
                    permission java.lang.RuntimePermission "accessClassInPackage.org.apache.jasper.runtime";
                    permission java.lang.RuntimePermission "modifyThread", "";
                };
                """,
                "p:2:1: codeBase is refused",
                "p:3:20: java.security.AllPermission is refused",
                "p:5:1: codeBase is refused",
                "p:7:13: the property 'catalina.base' is not set",
                "p:8:13: execute is refused",
                "p:12:44: RuntimePermission \"getAttribute\" is refused",
                "p:13:44: RuntimePermission \"accessClassInPackage.org.apache.jasper.runtime\" is refused");
    }

    @Test
    void read_signedCodeOfPrincipals_tellsEachClauseAndGoesOn() throws Exception {
        assertProblems(
                """
                keystore "${user.home}/.keystore", "JKS";
                keystorePasswordURL "file:pw";
                grant signedBy "Duke", principal javax.security.auth.x500.X500Principal "cn=Duke" {
                  permission java.lang.RuntimePermission "exitVM", signedBy "me";
                };
                grant principal * * , codebase "file:/x" { permission net.jini.discovery.DiscoveryPermission "*"; };
                grant { permission java.util.PropertyPermission "${{alias:duke}}", "read";
                        permission java.util.PropertyPermission "${{user.home}}", "look";
                        permission java.io.FilePermission "${java.ext.dirs}/-", "read"; };
                """,
                "p:1:1: keystore is refused",
                "p:2:1: keystorePasswordURL is refused",
                "p:3:7: signedBy is refused",
                "p:3:24: principal is refused",
                "p:4:42: RuntimePermission \"exitVM\" is refused",
                "p:4:52: signedBy is refused",
                "p:6:1: codeBase is refused",
                "p:6:7: principal is refused",
                "p:6:55: unknown permission class net.jini.discovery.DiscoveryPermission",
                "p:7:49: ${{…}} is refused",
                "p:8:49: ${{…}} is refused: it refers to a signer or a principal, and a sandbox has neither; for the property",
                "p:8:67: PropertyPermission supports read and write, not 'look'",
                "p:9:43: the property 'java.ext.dirs' is not set: it was removed in Java 9");
    }

    @Test
    void read_mistypedText_tellsEachMistakeOnce() throws Exception {
        assertProblems(
                """
                grant {
                  permission java.lang.RuntimePermission "modifyThread"
                  permission java.lang.RuntimePermission 'modifyThread';
                  permission java.lang.RuntimePermission “modifyThread”;
                  permission java.lang.RuntimePermission "modifyThread;
                  permission java.io.FilePermission "C:\\Temp\\-", "read";
                  don't forget this: /tmp
                  permission java.lang.RuntimePermission "exitVM";
                }
                grant { permission java.lang.RuntimePermission "setIO"; };
                """,
                "p:3:3: expected ';', found 'permission'",
                "p:3:42: strings must use double quotes, not single quotes",
                "p:4:42: strings must use double quotes, not typographic quotes",
                "p:5:42: unterminated string",
                "p:6:41: unknown escape 'T' after \\",
                "p:6:46: unknown escape '-' after \\",
                "p:7:3: expected 'permission' or '}', found 'don'",
                "p:8:42: RuntimePermission \"exitVM\" is refused",
                "p:10:1: expected ';', found 'grant'",
                "p:10:48: RuntimePermission \"setIO\" is refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void read_textWithAByteOrderMark_isRead(String charset) throws Exception {
        String text = "\uFEFFgrant { // Z\u00fcrich\r\n permission java.lang.RuntimePermission \"%s\";\r\n};\r\n";
        Path file = Files.write(
                folder.resolve("marked"), text.formatted("modifyThread").getBytes(Charset.forName(charset)));
        assertThat(SandboxProfile.read(file).permissions()).hasSize(1);
        assertThat(problems(text.formatted("exitVM").getBytes(Charset.forName(charset))))
                .singleElement()
                .asString()
                .startsWith("p:2:41: RuntimePermission");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE"})
    void read_textInAnotherEncoding_namesTheRemedy(String charset) throws Exception {
        assertThat(problems("grant { // Z\u00fcrich\n};".getBytes(Charset.forName(charset))))
                .containsExactly("p: the policy is not text in UTF-8; save it as UTF-8");
    }

    @Test
    void read_moreProblemsThanAnybodyReads_countsTheRest() throws Exception {
        List<String> problems =
                problems(("grant {" + "permission a.B;".repeat(250) + "};").getBytes(StandardCharsets.UTF_8));
        assertThat(problems).hasSize(ProblemCollector.MAX_REPORTED + 1).last().isEqualTo("p: and 150 more problems");
    }

    @Test
    void preview_pathThatIsNotHere_isExplainedAllTheSame() throws Exception {
        Path absent = folder.resolve("later");
        Path file = Files.writeString(
                folder.resolve("p"), "grant { permission java.io.FilePermission \"" + absent + "/-\", \"read\"; };");
        PolicyPreview preview = PolicyPreview.read(file);
        assertThat(preview.absent()).containsExactly(absent);
        assertThat(preview.profile().paths()).containsExactly(GrantedPath.whole(absent, false));
        assertThat(preview.withoutAbsentPaths().paths()).isEmpty();
        assertThat(problems(Files.readAllBytes(file)))
                .singleElement()
                .asString()
                .endsWith("does not exist: create it, or correct the path");
    }

    @Test
    void preview_dataPolicyThatShips_isExplained() throws Exception {
        assertThat(PolicyPreview.read(Path.of("data.policy")).profile().paths())
                .containsExactly(GrantedPath.whole(Path.of("/srv/gridspace"), false));
    }
}
