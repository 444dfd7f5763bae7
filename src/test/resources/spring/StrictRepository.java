package dev.lockstep.spring;

import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactoryBean;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** Compiled by its test, because only the applications' class path has Spring Data. */
class StrictRepository {
    public interface Rows extends Repository<Row, UUID>, SpringIsolationIT.Accounts {
        @Override
        @Transactional(isolation = Isolation.SERIALIZABLE)
        long count();
    }

    @Bean
    static JpaRepositoryFactoryBean<Rows, Row, UUID> rows() {
        return new JpaRepositoryFactoryBean<>(Rows.class);
    }
}
