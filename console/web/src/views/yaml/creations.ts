import {discover, kindOf} from '../../api/discovery';
import {ApiError, asError, isTransient, pause} from '../../api/http';
import {apiPath} from '../../api/paths';
import type {Kind, KubeObject} from '../../api/types';
import {RESOURCE_VERSION, fieldAt, without} from './fields';
import {write, type Written} from './objects';

/** One document, and what its dry run has shown. */
export interface Creation {
  object: KubeObject;
  written?: Written;
  error?: Error;
  /** An earlier document that creates its namespace or its kind. No dry run is possible before that exists. */
  awaits?: KubeObject;
}

const MOST_OBJECTS = 200;
/** A new kind or namespace is usable only after its controller has run. */
const ATTEMPTS = 20;
const RETRY_MILLISECONDS = 250;

/** The kind in the version that the object is written in. */
function exactKind(object: KubeObject): Kind | undefined {
  const kind = kindOf(object);
  return kind && {...kind, version: object.apiVersion?.split('/').at(-1) ?? kind.version};
}

export function titleOf({kind, metadata}: KubeObject): string {
  return `${kind} ${metadata.name ?? fieldAt(metadata, ['generateName']) ?? ''}`;
}

export async function tryOut(objects: KubeObject[], namespace: string): Promise<Creation[]> {
  if (objects.length === 0 || objects.length > MOST_OBJECTS) {
    throw new Error(`The text must contain 1 to ${MOST_OBJECTS} objects, but it contains ${objects.length}.`);
  }
  const creations: Creation[] = [];
  for (const object of objects) {
    try {
      creations.push({object, written: await post(object, namespace, true)});
    } catch (cause) {
      const isMissing = cause instanceof ApiError && cause.status === 404;
      const awaits = creations.find(earlier => isMissing && provides(earlier.object, object, namespace))?.object;
      creations.push(awaits ? {object, awaits} : {object, error: asError(cause)});
    }
  }
  return creations;
}

export async function create({object, awaits}: Creation, namespace: string): Promise<KubeObject> {
  for (let attempt = 1; ; attempt++) {
    try {
      return (await post(object, namespace, false)).result;
    } catch (cause) {
      if (!awaits || attempt === ATTEMPTS || isTransient(cause) || ![403, 404].includes((cause as ApiError).status)) {
        throw cause;
      }
      await pause(RETRY_MILLISECONDS, new AbortController().signal);
    }
  }
}

function provides(earlier: KubeObject, object: KubeObject, namespace: string): boolean {
  return earlier.kind === 'Namespace'
    ? kindOf(object) !== undefined && earlier.metadata.name === (object.metadata.namespace ?? namespace)
    : earlier.kind === 'CustomResourceDefinition' && fieldAt(earlier, ['spec', 'names', 'kind']) === object.kind;
}

async function post(object: KubeObject, namespace: string, dryRun: boolean): Promise<Written> {
  if (!kindOf(object)) {
    await discover();
  }
  const kind = exactKind(object);
  if (!kind) {
    throw new ApiError(404, `The cluster has no kind ${object.kind} in ${object.apiVersion}. Check the spelling, `
      + 'or create its CustomResourceDefinition first.');
  }
  const path = apiPath(kind, kind.namespaced ? object.metadata.namespace || namespace : undefined);
  // As kubectl create does for an exported object. The server overwrites the other fields that it owns.
  return write('POST', path, without(object, [RESOURCE_VERSION]), dryRun);
}
