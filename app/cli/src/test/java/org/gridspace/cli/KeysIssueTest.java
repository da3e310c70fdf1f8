package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.cli.Ran.gridspace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junitpioneer.jupiter.RestoreSystemProperties;

/** Tests the owner that {@code gridspace keys issue} gives a new member, and what it says about that member. */
@RestoreSystemProperties
class KeysIssueTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void createGrid() throws IOException {
        CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        System.setProperty("gridspace.keys", folder.resolve("admin").toString());
    }

    private Ran issueInto(String name, String options) {
        String line = String.join("|", "keys|issue", name, "--tracker|127.0.0.1|--into", folder.resolve(name) + "");
        return gridspace((line + "|" + options.replace(' ', '|')).split("\\|"));
    }

    private long ownerSecretMismatch(String name) throws IOException {
        return Files.mismatch(
                folder.resolve("admin").resolve(CredentialsDirectory.OWNER),
                folder.resolve(name).resolve(CredentialsDirectory.OWNER));
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void issue_withoutOwner_givesEveryRoleAnOwnerAndSecretOfItsOwn(Role role) throws IOException {
        Ran ran = issueInto("attic", "--role " + role);

        assertThat(ran.out()).as(ran.err()).contains("attic will be trusted", "its own owner");
        assertThat(MemberCredentials.in(new CredentialsDirectory(folder.resolve("attic")), Clock.systemUTC())
                        .member())
                .isEqualTo(new Member("lab", "attic", Set.of(role), "attic"));
        assertThat(ownerSecretMismatch("attic")).isNotNegative();
    }

    @Test
    void issue_withOwner_sharesTheOwnerAndSaysSo() throws IOException {
        Ran ran = issueInto("attic", "--role worker --owner admin --json");

        JsonNode json = new ObjectMapper().readTree(ran.out());
        assertThat(json.path("owner").asText()).isEqualTo("admin");
        assertThat(json.path("trust").asText()).contains("owner admin", "fully trust");
        assertThat(ownerSecretMismatch("attic")).isEqualTo(-1);
    }

    @ParameterizedTest
    @CsvSource({
        "lender, only to run tasks",
        "worker, take the application entries",
        "user, submit jobs",
        "host, all data and jobs of every space",
        "node, 'host spaces, run tasks and submit jobs'",
        "admin, administer"
    })
    void issue_token_statesTheTrustInOneSentenceApartFromTheCommand(String role, String words) throws IOException {
        Ran text = gridspace("keys", "issue", "attic", "--role", role);
        Ran json = gridspace("keys", "issue", "attic", "--role", role, "--json");

        String sentence = new ObjectMapper().readTree(json.out()).path("trust").asText();
        assertThat(sentence).contains(words).containsOnlyOnce(".");
        assertThat(text.errorLines()).contains(sentence);
        assertThat(text.out().lines()).singleElement().asString().startsWith("gridspace join ");
    }

    @Test
    void issue_nameOfAnExistingOwner_requiresTheOwnerOption() {
        gridspace("keys", "issue", "laptop", "--owner", "ada");

        Ran refused = gridspace("keys", "issue", "ada", "--role", "lender");
        Ran shared = gridspace("keys", "issue", "ada", "--owner", "ada");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.TAKEN.number());
        assertThat(refused.err()).contains("laptop", "--owner ada");
        assertThat(shared.err()).contains("fully trust");
    }

    @Test
    void issue_lenderWithAnotherRole_isRefused() {
        Ran ran = gridspace("keys", "issue", "attic", "--role", "lender,host");

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("lender cannot be combined");
    }
}
