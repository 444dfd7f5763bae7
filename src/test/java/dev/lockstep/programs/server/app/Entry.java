package dev.lockstep.programs.server.app;

/** What calls a program. */
public enum Entry {
    SERVLET(""),
    HANDLER(Entry.OF_HANDLER),
    /** Has a timeout of a second, and must outlast it. */
    BRIEF_HANDLER(Entry.OF_BRIEF_HANDLER),
    REGULAR_HANDLER(Entry.OF_REGULAR_HANDLER),
    MESSAGE_DRIVEN_BEAN(Entry.OF_BEAN);

    /** The queue of the messages and timers that programs write. */
    public static final String OUTPUT = "programs_output";
    static final String OF_HANDLER = "programs_handler";
    static final String OF_BRIEF_HANDLER = "programs_brief";
    static final String OF_REGULAR_HANDLER = "programs_regular";
    static final String OF_BEAN = "programs_bean";

    public final String queue;

    Entry(String queue) {
        this.queue = queue;
    }

    public boolean hasTransaction() {
        return this != SERVLET && this != REGULAR_HANDLER;
    }
}
