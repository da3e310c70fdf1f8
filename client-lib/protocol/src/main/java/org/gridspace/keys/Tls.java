package org.gridspace.keys;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** TLS 1.3 with a grid's certificates. Members are known by these alone, and not by the names of their machines. Stateless. */
public final class Tls {
    /** The only version. */
    public static final String PROTOCOL = "TLSv1.3";

    private Tls() {}

    /** Decides whether a handshake goes on. */
    @FunctionalInterface
    public interface Check {
        /**
         * Looks at the other side's certificates, its own first.
         *
         * @param engine null on a socket
         * @param isServer whether the other side is the server
         */
        void check(X509Certificate[] chain, @Nullable SSLEngine engine, boolean isServer) throws NotAdmitted;
    }

    /** @param issuers of whose certificates a server asks for one: a browser doesn't trouble its user about others */
    static SSLContext context(@Nullable KeyManager keys, Check check, X509Certificate... issuers)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance(PROTOCOL);
        context.init(
                keys == null ? new KeyManager[0] : new KeyManager[] {keys},
                new TrustManager[] {new Trust(check, issuers)},
                null);
        return context;
    }

    /** A server asks for a certificate without insisting: who has none is told so afterwards. */
    public static SSLParameters parameters() {
        var parameters = new SSLParameters(
                new String[] {"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"},
                new String[] {PROTOCOL});
        parameters.setWantClientAuth(true);
        return parameters;
    }

    /** Leaves it all to a {@link Check}, which isn't asked when a session is resumed. */
    public static class Trust extends X509ExtendedTrustManager {
        private final Check check;
        private final X509Certificate[] issuers;

        /** With that check, and the authorities that it names to clients. */
        public Trust(Check check, X509Certificate... issuers) {
            this.issuers = issuers.clone();
            this.check = check;
        }

        /** Asks the check. */
        protected final void check(X509Certificate[] chain, @Nullable SSLEngine engine, boolean isServer)
                throws CertificateException {
            try {
                check.check(chain, engine, isServer);
            } catch (NotAdmitted e) {
                throw new CertificateException(e.getMessage(), e);
            }
        }

        @Override
        public final void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain, null, false);
        }

        @Override
        public final void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain, engine, false);
        }

        @Override
        public final void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain, null, false);
        }

        @Override
        public final void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain, null, true);
        }

        @Override
        public final void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain, engine, true);
        }

        @Override
        public final void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain, null, true);
        }

        @Override
        public final X509Certificate[] getAcceptedIssuers() {
            return issuers.clone();
        }
    }

    /** Shows one key, with whatever certificate it has at present. */
    static final class OwnKey extends X509ExtendedKeyManager {
        private static final String ALIAS = "member";

        private final PrivateKey key;
        private final Supplier<X509Certificate[]> chain;

        OwnKey(PrivateKey key, Supplier<X509Certificate[]> chain) {
            this.key = key;
            this.chain = chain;
        }

        private @Nullable String alias(String... types) {
            return Arrays.asList(types).contains(key.getAlgorithm()) ? ALIAS : null;
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return alias(types);
        }

        @Override
        public @Nullable String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
            return alias(types);
        }

        @Override
        public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return alias(type);
        }

        @Override
        public @Nullable String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
            return alias(type);
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return chain.get();
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return key;
        }
    }
}
