package dev.lockstep.install;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/** A resource of WildFly's management model, with its address. Reading it never fails: what is absent is empty. */
@NullMarked
record Model(List<String> address, ModelNode node) {
    static Model root(ModelNode node) {
        return new Model(List.of(), node);
    }

    /** The types and names of an address in turn. */
    static List<String> steps(ModelNode address) {
        return address.asListOrEmpty().stream().map(ModelNode::asProperty)
            .flatMap(step -> Stream.of(step.getName(), step.getValue().asString())).toList();
    }

    /** The path has types and names in turn. */
    Model at(String... path) {
        return at(List.of(path));
    }

    Model at(List<String> path) {
        ModelNode found = node;
        for (String step : path) {
            found = found.hasDefined(step) ? found.get(step) : new ModelNode();
        }
        List<String> longer = new ArrayList<>(address);
        longer.addAll(path);
        return new Model(longer, found);
    }

    List<Model> children(String type) {
        return node.hasDefined(type) ? node.get(type).keys().stream().map(name -> at(type, name)).toList() : List.of();
    }

    boolean exists() {
        return node.isDefined();
    }

    String name() {
        return address.get(address.size() - 1);
    }

    ModelNode value(String attribute) {
        return at(attribute).node().clone();
    }

    String text(String attribute) {
        return value(attribute).asString("");
    }

    int number(String attribute, int otherwise) {
        return text(attribute).matches("\\d{1,6}") ? Integer.parseInt(text(attribute)) : otherwise;
    }

    List<String> texts(String attribute) {
        return value(attribute).asListOrEmpty().stream().map(ModelNode::asString).toList();
    }

    ModelNode operation(String name) {
        return Operations.createOperation(name, address.isEmpty() ? new ModelNode().setEmptyList() : Operations.createAddress(address));
    }

    /** The operation that sets an attribute, or undefines it. */
    ModelNode write(String attribute, ModelNode value) {
        ModelNode operation = operation(value.isDefined() ? "write-attribute" : "undefine-attribute");
        operation.get("name").set(attribute);
        if (value.isDefined()) {
            operation.get("value").set(value);
        }
        return operation;
    }

    /** The address as jboss-cli.sh takes it. */
    String path() {
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < address.size(); i += 2) {
            String name = address.get(i + 1);
            path.append('/').append(address.get(i)).append('=').append(name.matches("[\\w.#-]+") ? name : '"' + name + '"');
        }
        return path.toString();
    }
}
