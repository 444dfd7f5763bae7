package dev.lockstep.install;

import org.jspecify.annotations.NullMarked;

/** One thing that the installer has to say. */
@NullMarked
record Finding(Level level, String text, String remedy) {
    enum Level {
        NOTE("note"), WARNING("warning"), STOP("STOP"), BROKEN("BROKEN");

        private final String label;

        Level(String label) {
            this.label = label;
        }
    }

    static Finding note(String text) {
        return new Finding(Level.NOTE, text, "");
    }

    static Finding warning(String text, String remedy) {
        return new Finding(Level.WARNING, text, remedy);
    }

    /** What would break. */
    static Finding stop(String text, String remedy) {
        return new Finding(Level.STOP, text, remedy);
    }

    static Finding broken(String text, String remedy) {
        return new Finding(Level.BROKEN, text, remedy);
    }

    boolean fails() {
        return level == Level.STOP || level == Level.BROKEN;
    }

    /** Names come from applications, and must not steer the terminal. */
    @Override
    public String toString() {
        String lines = text + (remedy.isEmpty() ? "" : "\n-> " + remedy);
        return String.format("%-8s %s", level.label, lines.replaceAll("[\\p{Cc}&&[^\n]]", " ").replace("\n", "\n         "));
    }
}
