import type {Resource} from './types';

export type Parameters = Record<string, string | number | boolean | undefined>;

/** Appends the parameters that are neither undefined nor empty. */
export function withQuery(path: string, parameters: Parameters = {}): string {
  const query = new URLSearchParams(Object.entries(parameters)
    .filter(([, value]) => value !== undefined && value !== '').map(([name, value]) => [name, String(value)]));
  return query.size ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path;
}

/** The API path of a collection, an object or a subresource. */
export function apiPath(of: Resource, namespace?: string, name?: string, subresource?: string): string {
  const root = of.group ? ['apis', of.group, of.version] : ['api', of.version];
  const segments = [...root, ...(namespace ? ['namespaces', namespace] : []), of.resource, name, subresource];
  return segments.map(segment => segment ? `/${encodeURIComponent(segment)}` : '').join('');
}

export function core(resource: string): Resource {
  return {group: '', version: 'v1', resource};
}
