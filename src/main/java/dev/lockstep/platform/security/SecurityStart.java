package dev.lockstep.platform.security;

import dev.lockstep.platform.StartStep;
import dev.lockstep.platform.configuration.SettingCheck;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

/**
 * Stops the start if the settings for tokens, keys or tenants are wrong, or a {@link SettingCheck} fails.
 *
 * <p>It runs before all other start-up beans, so it is also the first to read the settings. This order matters: if a start-up bean fails
 * while the EJB timers of another one run, a signal cannot stop the server any more.
 */
@Startup
@Singleton
@TransactionManagement(TransactionManagementType.BEAN)
public class SecurityStart {
    @Inject
    private AccessControl access;
    @Inject
    private PayloadCipher cipher;
    @Inject
    private Instance<SettingCheck> checks;

    @PostConstruct
    void start() {
        StartStep.run(access::start);
        // the first call creates the cipher, which checks its keys
        StartStep.run(cipher::keyIds);
        StartStep.run(() -> checks.forEach(SettingCheck::checkSetting));
    }
}
