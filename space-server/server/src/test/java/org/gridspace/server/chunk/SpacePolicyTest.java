package org.gridspace.server.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilePermission;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.Permission;
import java.security.Policy;
import java.security.ProtectionDomain;
import java.security.URIParameter;
import java.security.cert.Certificate;
import org.gridspace.testkit.NeedsSecurityManager;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code space.policy} with the JDK's policy parser. */
@SuppressWarnings({"deprecation", "removal"}) // the security manager is deprecated, but works up to Java 23
class SpacePolicyTest {
    @Test
    @NeedsSecurityManager
    void policy_hostWithoutData_mayKeepChunksInATemporaryFolder(@TempDir Path home) throws Exception {
        System.setProperty("gridspace.home", home.toString());
        Policy policy = Policy.getInstance(
                "JavaPolicy",
                new URIParameter(
                        SourceCheckout.file("policy/space.policy").toRealPath().toUri()));
        var host = new ProtectionDomain(
                new CodeSource(home.resolve("lib/a.jar").toUri().toURL(), (Certificate[]) null), null);
        String temporary = System.getProperty("java.io.tmpdir");
        Permission listing = new FilePermission(temporary, "read");
        Permission keeping = new FilePermission(temporary + "/gridspace-pieces-1/ab/cd", "read,write,delete");
        assertThat(policy.implies(host, listing)).isTrue();
        assertThat(policy.implies(host, keeping)).isTrue();
        assertThat(policy.implies(host, new FilePermission("/etc/hostname", "write")))
                .isFalse();
    }
}
