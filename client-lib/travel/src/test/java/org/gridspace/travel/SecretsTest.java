package org.gridspace.travel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "application.yml", "BOOT-INF/classes/application-prod.yaml", "config/Application.Properties", ".env",
                        ".env.local", "prod.env",
                "keys/server.p12", "store.JKS", "id_rsa", "tls.key", "credentials.json", "secrets"
            })
    void isFile_whatLooksLikeASecret_isOne(String path) {
        assertThat(Secrets.isFile(path)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "words.txt",
                "com/acme/Secrets.class",
                "com/acme/Application.class",
                "messages_de.properties",
                "environment.md",
                "keys/README"
            })
    void isFile_others_areNone(String path) {
        assertThat(Secrets.isFile(path)).isFalse();
    }
}
