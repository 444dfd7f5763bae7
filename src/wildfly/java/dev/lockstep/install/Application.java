package dev.lockstep.install;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A deployment that is enabled. */
@NullMarked
record Application(String name, boolean runs, List<Bean> beans, Content content) {
    /**
     * A message-driven bean.
     *
     * @param adapter the resource adapter that it names, or empty
     */
    record Bean(String name, String adapter, boolean isContainerManaged, Map<String, String> properties) {
    }

    /**
     * A destination or a connection factory that the application declares.
     *
     * @param options the names of its properties, and a factory's password
     */
    record Definition(String name, boolean isFactory, String adapter, Set<String> options) {
    }

    /**
     * What the files of a deployment say.
     *
     * @param dataSources the JNDI names of the data sources of its persistence units and injection points
     * @param names all texts that look like JNDI names
     * @param adapters the resource adapters that beans name: by a bean's class or name, or by * for all
     * @param packages of its serializable classes
     * @param ownPackages the same without those of libraries
     */
    record Content(boolean usesJms, boolean usesObjectMessages, boolean readsRedelivered, Set<String> dataSources, Set<String> names,
            Map<String, String> adapters, List<Definition> definitions, Set<String> packages, Set<String> ownPackages) {
        static final Content NONE = new Content(false, false, false, Set.of(), Set.of(), Map.of(), List.of(), Set.of(), Set.of());
    }

    boolean usesJms() {
        return content.usesJms() || !beans.isEmpty();
    }
}
