package dev.lockstep.filter;

import org.jspecify.annotations.NullMarked;

/** What a filter is for. */
@NullMarked
enum Purpose {
    /** Numbers are compared as doubles, because the stored filters of groups are rounded. */
    GROUP,
    /** Finds jobs to cancel, or dead letters. Numbers are compared exactly, and JMS properties can be read. */
    SEARCH
}
