package dev.lockstep.platform.database;

import java.io.Serializable;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.usertype.UserType;
import org.jspecify.annotations.NullMarked;

/** Statements of a {@link Pipeline} as one native query of JPA. */
@NullMarked
record NativeStatements(String sql, boolean returnsRows, Values values) {
    /** Sets all parameters as a pipeline does. Hibernate would look up a type for each, and has none for arrays of bytes. */
    interface Values {
        void set(PreparedStatement statement) throws SQLException;
    }

    boolean hasParameters() {
        return sql.contains("?");
    }

    /** The SQL with all parameters but the first escaped. Hibernate passes those on, and need not describe fifty for each query. */
    String withOneParameter() {
        int rest = sql.indexOf('?') + 1;
        return sql.substring(0, rest) + sql.substring(rest).replace("?", "\\?");
    }

    /** Lets a parameter of a query be {@link Values}. */
    static final class ValuesType implements UserType<Values> {
        @Override
        public void nullSafeSet(PreparedStatement statement, Values values, int place, SharedSessionContractImplementor session)
                throws SQLException {
            values.set(statement);
        }

        @Override
        public Values nullSafeGet(ResultSet row, int place, SharedSessionContractImplementor session, Object owner) {
            throw new UnsupportedOperationException("no column has this type");
        }

        @Override
        public int getSqlType() {
            return Types.OTHER;
        }

        @Override
        public Class<Values> returnedClass() {
            return Values.class;
        }

        @Override
        public boolean equals(Values one, Values other) {
            return one.equals(other);
        }

        @Override
        public int hashCode(Values values) {
            return values.hashCode();
        }

        @Override
        public Values deepCopy(Values values) {
            return values;
        }

        @Override
        public boolean isMutable() {
            return false;
        }

        @Override
        public Serializable disassemble(Values values) {
            throw new UnsupportedOperationException("parameters are not cached");
        }

        @Override
        public Values assemble(Serializable cached, Object owner) {
            throw new UnsupportedOperationException("parameters are not cached");
        }
    }
}
