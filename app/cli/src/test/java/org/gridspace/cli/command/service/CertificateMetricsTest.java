package org.gridspace.cli.command.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.metrics.Metric;
import org.gridspace.webui.metrics.Scrape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateMetricsTest {
    @TempDir
    private Path folder;

    private CredentialsDirectory keysOf(String name) {
        return new CredentialsDirectory(folder.resolve(name));
    }

    /** Admits a member some days ago, and returns the line that reports its certificate. */
    private String admit(String name, Role role, int daysAgo) throws IOException {
        Clock then = Clock.offset(Clock.systemUTC(), Duration.ofDays(-daysAgo));
        CertificateAuthority.of(MemberCredentials.in(keysOf("attic"), then))
                .orElseThrow()
                .exportCredentials(
                        new Member("lab", name, Set.of(role), name), keysOf(name), new HostPort("127.0.0.1", 1));
        double expiry = MemberCredentials.in(keysOf(name), then)
                .certificate()
                .getNotAfter()
                .toInstant()
                .getEpochSecond();
        return Metric.FIRST_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS.seriesName() + " " + expiry;
    }

    private String scrapeOn(String name) throws IOException {
        var scrape = new Scrape();
        CertificateMetrics.report(scrape, MemberCredentials.in(keysOf(name), Clock.systemUTC()));
        return new String(scrape.text(), StandardCharsets.UTF_8);
    }

    @Test
    void report_onTheFirstMachine_hasTheEarliestExpiryOfTheMachinesThatAreNotRevoked() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(
                keysOf("attic"),
                new Member("lab", "attic", Set.of(Role.ADMIN), "attic"),
                Clock.offset(Clock.systemUTC(), Duration.ofDays(-9)));
        admit("laptop", Role.USER, 8);
        String elm = admit("elm", Role.HOST, 7);
        String oak = admit("oak", Role.WORKER, 6);

        assertThat(scrapeOn("attic")).contains(elm);
        assertThat(scrapeOn("oak")).doesNotContain("certificate");
        authority.revoke("elm");
        assertThat(scrapeOn("attic")).contains(oak);
    }
}
