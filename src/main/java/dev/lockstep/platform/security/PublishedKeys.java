package dev.lockstep.platform.security;

import dev.lockstep.platform.configuration.SettingText;
import java.io.IOException;
import java.security.Key;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.jose4j.jwk.HttpsJwks;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * The keys that an identity provider publishes (JWKS).
 *
 * <p>A call never waits for the provider. A token with an unknown key id is refused at once and starts a fetch in the background, at
 * most one every five seconds. So a new key works within seconds, and invented key ids cost no worker thread. The last keys stay valid
 * while the provider cannot be reached. Until the provider has answered once, it is asked every five seconds.
 */
final class PublishedKeys implements VerificationKeyResolver {
    private static final System.Logger LOG = System.getLogger(PublishedKeys.class.getName());
    private static final long PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    private final HttpsJwks provider;
    private final long refreshNanos;
    private final Executor background;
    private volatile Fetched keys = new Fetched(new JwksVerificationKeyResolver(List.of()), 0);
    private volatile long fetchedAt = System.nanoTime();
    /** The error of the last fetch, or empty after a success. It is kept so that an outage is not logged every five seconds. */
    private volatile String failure = "";
    private boolean fetching;
    private long startedAt = System.nanoTime() - PAUSE_NANOS;

    private record Fetched(JwksVerificationKeyResolver resolver, long version) {
    }

    /** The provider has never answered, so nobody can tell whether a token is valid. */
    static final class NeverFetchedException extends UnresolvableKeyException {
        private static final long serialVersionUID = 1;

        NeverFetchedException() {
            super("the keys have not been fetched yet");
        }
    }

    /** @param refresh the age at which the keys are fetched again */
    PublishedKeys(HttpsJwks provider, Duration refresh, Executor background) {
        this.provider = provider;
        this.refreshNanos = refresh.toNanos();
        this.background = background;
    }

    @Override
    public Key resolveKey(JsonWebSignature token, List<JsonWebStructure> nesting) throws UnresolvableKeyException {
        refresh();
        if (version() == 0) {
            throw new NeverFetchedException();
        }
        try {
            return keys.resolver().resolveKey(token, nesting);
        } catch (UnresolvableKeyException e) {
            fetchInBackground();
            throw e;
        }
    }

    /** How often the keys were fetched. */
    long version() {
        return keys.version();
    }

    /** Fetches the keys in the background if they are old or missing. */
    void refresh() {
        if (version() == 0 || System.nanoTime() - fetchedAt >= refreshNanos) {
            fetchInBackground();
        }
    }

    private synchronized void fetchInBackground() {
        long now = System.nanoTime();
        if (!fetching && now - startedAt >= PAUSE_NANOS) {
            fetching = true;
            try {
                background.execute(this::fetch);
            } catch (RuntimeException e) {
                fetching = false;
                throw e;
            }
            startedAt = now;
        }
    }

    /** Fetches the keys. If that fails, logs why and keeps the keys that it has. */
    void fetch() {
        try {
            provider.refresh();
            JwksVerificationKeyResolver fetched = new JwksVerificationKeyResolver(provider.getJsonWebKeys());
            // a token without a key id is checked with each key that fits its algorithm
            fetched.setDisambiguateWithVerifySignature(true);
            keys = new Fetched(fetched, keys.version() + 1);
            fetchedAt = System.nanoTime();
            if (!failure.isEmpty()) {
                LOG.log(System.Logger.Level.INFO, "The keys for tokens have been fetched");
            }
            failure = "";
        } catch (IOException | JoseException | RuntimeException e) {
            LOG.log(failure.equals(e.toString()) ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                "Cannot fetch the keys for tokens from {0}: {1}", SettingText.withoutCredentials(provider.getLocation()),
                SettingText.withoutCredentials(e.toString()));
            failure = e.toString();
        } finally {
            synchronized (this) {
                fetching = false;
            }
        }
    }
}
