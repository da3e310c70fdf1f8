package org.gridspace.grid;

import java.util.Map;
import java.util.TreeMap;

/** Files and properties that contain {@link #MARK}, and so must not reach an untrusted worker. */
final class MockSecrets {
    static final String MARK = "MOCK7SECRET";

    /** Files that only their name or type gives away. */
    private static final String BY_NAME = """
            application.yml application-prod.properties db.properties stripe.properties prod.yaml app.conf my.cnf \
            settings.txt config.json gcp.json hibernate.cfg.xml logback.xml tool.toml odbc.ini .env prod.env .netrc \
            keystore.p12 server.jks tls.key cert.pem id_rsa kubeconfig token token.txt passwords.csv accessKeys.csv \
            api-key.txt secrets/a.txt config/db.txt keys/owner deploy.sh Main.java app.log words.txt.bak users.db \
            com/acme/mail.properties com/acme/client.json META-INF/persistence.xml vault.kdbx terraform.tfstate \
            .git/config .ssh/known_hosts .aws/data.txt com/acme/.idea/words.txt issued/member.pem issued/words.txt""";

    /** Files with harmless names, which their content gives away. */
    private static final Map<String, String> BY_CONTENT = Map.of(
            "readme.txt", "Setup\npassword = %s\n",
            "hosts.txt", "postgres://app:%s@db/x",
            "blob.bin", "-----BEGIN PRIVATE KEY-----\n%s",
            "data/service.json", "{\"client_secret\": \"%s\"}",
            "data/server.xml", "<server><password>%s</password></server>",
            "data/users.csv", "name,password\nada,%s",
            "messages.properties", "smtp.password=%s",
            "static/app.js", "const apiKey = '%s';",
            "init.sql", "create user app with password '%s';",
            "reference.conf", "db { password = \"%s\" }");

    static final Map<String, String> PROPERTIES = Map.of(
            "db.pass", MARK,
            "db.url", "jdbc:postgresql://db/x?password=" + MARK,
            "openai.api-key", MARK,
            "aws.accessKeyId", MARK,
            "shop.name", MARK,
            "x", MARK);

    private MockSecrets() {}

    /** Returns the content of each file by its name. */
    static Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        for (String name : BY_NAME.split(" ", -1)) {
            files.put(name, MARK);
        }
        BY_CONTENT.forEach((name, content) -> files.put(name, content.formatted(MARK)));
        return files;
    }
}
