import {request} from './http';
import {useLoad} from './load';

export interface ResourceAccess {
  verb: string;
  group: string;
  resource: string;
  subresource?: string;
  namespace?: string;
  name?: string;
}

export interface PathAccess {
  verb: string;
  path: string;
}

export type Access = ResourceAccess | PathAccess;

const REVIEWS = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
const KEPT_MILLISECONDS = 30_000;
const reviews = new Map<string, Promise<boolean>>();

/** Whether the server would allow this. It only decides what to show: the server checks each request again. */
export async function can(access: Access): Promise<boolean> {
  if ('path' in access) {
    return review({nonResourceAttributes: access});
  }
  // One review answers all questions of an administrator.
  if (await review({resourceAttributes: {verb: '*', group: '*', resource: '*'}})) {
    return true;
  }
  const {verb, group, resource, subresource, namespace, name} = access;
  return review({resourceAttributes: {verb, group, resource, subresource, namespace, name}});
}

/** Undefined until it is known. Without an argument, false. */
export function useCan(access: Access | undefined): boolean | undefined {
  return useLoad(async () => access !== undefined && await can(access), [JSON.stringify(access)]).data;
}

/** The items that the user may use; undefined until all are known. */
export function useAllowed<T>(items: T[], accessOf: (item: T) => Access | undefined): T[] | undefined {
  const needed = items.map(accessOf);
  const {data} = useLoad(
    () => Promise.all(needed.map(async each => !each || await can(each))), [JSON.stringify(needed)]);
  return data && items.filter((_, index) => data[index]);
}

function review(spec: object): Promise<boolean> {
  const key = JSON.stringify(spec);
  let result = reviews.get(key);
  if (!result) {
    const body = {apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec};
    result = request<{status: {allowed: boolean}}>(REVIEWS, {method: 'POST', body}).then(({status}) => status.allowed);
    reviews.set(key, result);
    result.then(() => setTimeout(() => reviews.delete(key), KEPT_MILLISECONDS), () => reviews.delete(key));
  }
  return result;
}
