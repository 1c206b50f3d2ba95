package dev.keelson.orchestrator.operations.diagnosis.finding;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Looks for problems in objects of one kind. Both functions are pure.
 *
 * @param concerns a filter that says from the object alone whether it could ever have a finding. The result is cached
 *     for each version of the object, so that healthy objects are not parsed at each request.
 * @param examine called only for the objects that the check concerns
 */
public record Check<T extends ApiObject>(
    ObjectType<T> type, Predicate<T> concerns, BiFunction<T, Facts, List<Finding>> examine) {}
