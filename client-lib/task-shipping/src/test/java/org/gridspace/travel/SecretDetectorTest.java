package org.gridspace.travel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretDetectorTest {
    @Test
    void isProperty_urlWithAVeryLongPassword_isOne() {
        String url = "https://user:" + "x".repeat(2_000) + "@example.org";
        assertThat(SecretDetector.isProperty("repo", url)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application.yml",
                "BOOT-INF/classes/application-prod.yaml",
                "config/Application.Properties",
                ".env",
                ".env.local",
                "prod.env",
                "keys/server.p12",
                "store.JKS",
                "id_rsa",
                "tls.key",
                "credentials.json",
                "secrets",
                ".git/config",
                "BOOT-INF/classes/.aws/config"
            })
    void isFile_whatLooksLikeASecret_isOne(String path) {
        assertThat(SecretDetector.isFile(path)).isTrue();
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
        assertThat(SecretDetector.isFile(path)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "db.password, x",
        "db.pass, x",
        "DB_PWD, x",
        "openai.api-key, x",
        "aws.accessKeyId, x",
        "github.authToken, x",
        "stripe.key, 9f86d081884c7d659a2feaa0c55ad015",
        "db.url, jdbc:postgresql://db/x?user=a&password=MOCK",
        "db.url, jdbc:sqlserver://db;Pwd=MOCK",
        "db.url, jdbc:oracle:thin:scott/MOCK@db:1521:x",
        "cache, redis://:MOCK@cache:6379",
        "header, Bearer MOCK",
        "dbpass, x",
        "PGPASS, x",
        "dbpwd, x",
        "db.pass.primary, x",
        "app.passcode, 1",
        "card.pin, 1234",
        "auth.tokens, abc.def",
        "repo, https://MOCKMOCKMOCKMOCKMOCK@example.org/x",
        "maps, https://example.org/find?key=MOCK",
        "db.url, postgres://user:MO/CK@db",
        "maps.id, AIzaMOCKMOCKMOCKMOCKMOCKMOCKMOCKMOCKMOC",
        "flags, --verbose ghp_MOCKMOCKMOCKMOCK"
    })
    void isProperty_credentialByNameOrValue_isOne(String name, String value) {
        assertThat(SecretDetector.isProperty(name, value)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "max.tokens, 512",
        "tokenizer, whitespace",
        "sort.key, name",
        "render.passes, 3",
        "cache.bypass, true",
        "author, Ada",
        "mail.smtp.auth, true",
        "render.pass, 2",
        "gpio.pin, 4",
        "filter.lowpass, 4000",
        "sort.key, customer_last_name",
        "repo, ssh://git@example.org/x",
        "db.url, jdbc:postgresql://db:5432/x?user=a",
        "site, https://example.org:8443/a@b"
    })
    void isProperty_ordinarySetting_isNone(String name, String value) {
        assertThat(SecretDetector.isProperty(name, value)).isFalse();
    }
}
