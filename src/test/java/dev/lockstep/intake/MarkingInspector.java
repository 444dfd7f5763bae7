package dev.lockstep.intake;

import dev.lockstep.platform.database.EntitySchema;

/** Marks each statement that JPA sends. */
public class MarkingInspector extends EntitySchema {
    static final String MARK = "/* by JPA */";

    private static final long serialVersionUID = 1;

    @Override
    public String inspect(String sql) {
        return MARK + super.inspect(sql).replace(";\n", ";\n" + MARK);
    }
}
