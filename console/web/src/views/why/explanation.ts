import {request} from '../../api/http';
import {useLoad, useReload, type Loaded} from '../../api/load';
import {withQuery, type Parameters} from '../../api/paths';
import type {KubeObject} from '../../api/types';

/** An explanation also depends on other objects, which are not watched. */
const PERIOD = 5000;

/** Requested again when the object changes, without clearing the view. */
export function useExplanation<T>(route: string, {metadata}: KubeObject, parameters?: Parameters): Loaded<T> {
  const {namespace, name, resourceVersion} = metadata;
  const path = withQuery(`/keelson/v1/why/${route}`, {namespace, name, ...parameters});
  const loaded = useLoad(signal => request<T>(path, {signal}), [path], PERIOD);
  useReload(resourceVersion, loaded.reload);
  return loaded;
}
