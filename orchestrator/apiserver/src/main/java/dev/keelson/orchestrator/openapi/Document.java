package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.Map.Entry;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * An OpenAPI document whose parts are created while it is written, because all of them may not fit into memory. The
 * paths come first, because they determine which schemas are needed. It can be written only once.
 *
 * @param head the top-level fields before the paths
 */
record Document(
    ObjectNode head,
    Iterator<Entry<String, ObjectNode>> paths,
    Supplier<SortedMap<String, Supplier<ObjectNode>>> schemas) {}
