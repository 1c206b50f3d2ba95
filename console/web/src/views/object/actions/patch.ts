import {request} from '../../../api/http';
import {apiPath, withQuery} from '../../../api/paths';
import type {KubeObject, Resource} from '../../../api/types';

export interface Patch {
  type: 'merge' | 'strategic-merge' | 'json';
  body: object;
}

/** Patches the object. It fails if another object has taken its name, because a UID cannot change. */
export function patch(of: Resource, object: KubeObject, {type, body}: Patch, subresource?: string): Promise<unknown> {
  const {namespace, name, uid} = object.metadata;
  return request(withQuery(apiPath(of, namespace, name, subresource), {fieldManager: 'keelson-console'}), {
    method: 'PATCH', contentType: `application/${type}-patch+json`,
    body: Array.isArray(body) ? [{op: 'test', path: '/metadata/uid', value: uid}, ...body] : {...body, metadata: {uid}},
  });
}
