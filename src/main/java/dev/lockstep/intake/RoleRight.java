package dev.lockstep.intake;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The right of a database role on some queues. Only the functions of the database write it. */
@NullMarked
@Entity
@IdClass(RoleRight.Key.class)
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "role_right", schema = "lockstep")
public class RoleRight {
    /** The key of a right. */
    public record Key(String permission, String pattern, String roleName) implements Serializable {
    }

    @Id
    private @Nullable String permission;
    @Id
    private @Nullable String pattern;
    @Id
    private @Nullable String roleName;
    @Column(columnDefinition = "oid", insertable = false, updatable = false)
    private @Nullable Long roleId;

    protected RoleRight() {
    }
}
