package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.serving.lifecycle.Closer;
import java.security.SecureRandom;

/**
 * What the controllers of claims share during one term in which this server leads.
 *
 * @param closer is closed at the end of the term
 */
record ClaimTerm(RestClient client, Closer closer, EventWriter events, TypedInformer<PersistentVolumeClaim> claims,
    TypedInformer<StorageClass> classes) {
  static ClaimTerm begin(RestClient client, Closer closer) {
    return new ClaimTerm(client, closer, closer.add(EventWriter.start(client, SystemTime.CLOCK)),
        watch(client, closer, PersistentVolumeClaim.TYPE), watch(client, closer, StorageClass.TYPE));
  }

  <T extends ApiObject> TypedInformer<T> watch(ObjectType<T> type) {
    return watch(client, closer, type);
  }

  private static <T extends ApiObject> TypedInformer<T> watch(RestClient client, Closer closer, ObjectType<T> type) {
    return closer.add(TypedInformer.start(client, type, Selection.ALL, new SecureRandom()));
  }
}
