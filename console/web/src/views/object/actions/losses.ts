// What a deletion does to data. The history restores objects, but not the contents of volumes.
import {can} from '../../../api/access';
import {concurrently} from '../../../api/concurrently';
import {request} from '../../../api/http';
import {apiPath, core} from '../../../api/paths';
import type {Kind, KubeObject, Resource} from '../../../api/types';
import {idOf, type Claim, type PersistentVolume, type Pod} from '../fields';

export interface Loss {
  /** "bad": persistent data is or may be lost; "warn": temporary data is lost; "neutral": none is. */
  tone: 'bad' | 'warn' | 'neutral';
  text: string;
  /** The claim whose data is meant. */
  claim?: {namespace?: string; name: string};
}

export interface StatefulSet extends KubeObject {
  spec?: {
    volumeClaimTemplates?: KubeObject[];
    persistentVolumeClaimRetentionPolicy?: {whenDeleted?: string; whenScaled?: string};
  };
}

/** Undefined if the object or list cannot be read, for whatever reason. */
type Read = <T>(of: Resource, namespace?: string, name?: string) => Promise<T | undefined>;

const CLAIMS = core('persistentvolumeclaims');
const VOLUMES = core('persistentvolumes');
const CLASSES = {group: 'storage.k8s.io', version: 'v1', resource: 'storageclasses'};

export async function loadLosses(kind: Kind, objects: KubeObject[], signal: AbortSignal): Promise<Loss[]> {
  const read = reader(signal);
  const claims = await concurrently(objects, signal, object => claimsDeletedWith(kind, object, read));
  return [
    ...objects.flatMap((object, index) => [
      ...ownLosses(kind, object), ...claims[index] ? [] : unknownClaims(kind, object)]),
    ...await concurrently(claims.flatMap(each => each ?? []), signal, claim => lossOfClaim(claim, read)),
  ];
}

/** The objects of a selection share classes and namespaces, so each path is requested once. */
function reader(signal: AbortSignal): Read {
  const responses = new Map<string, Promise<unknown>>();
  return <T>(of: Resource, namespace?: string, name?: string) => {
    const path = apiPath(of, namespace, name);
    if (!responses.has(path)) {
      responses.set(path, can({verb: name ? 'get' : 'list', ...of, namespace, name})
        .then(may => may ? request(path, {signal}) : undefined).catch(() => undefined));
    }
    return responses.get(path) as Promise<T | undefined>;
  };
}

function ownLosses(kind: Kind, object: KubeObject): Loss[] {
  const {name} = object.metadata;
  switch (idOf(kind)) {
    case 'namespaces':
      return [{tone: 'bad', text: `Everything in the namespace ${name} is deleted with it.`}];
    case 'customresourcedefinitions.apiextensions.k8s.io':
      return [{tone: 'bad', text: `All ${name} are deleted in every namespace, with the objects and claims they own.`}];
    case 'persistentvolumes':
      return [lossOfVolume(object as PersistentVolume)];
    case 'pods':
      return (object as Pod).spec?.volumes?.some(volume => volume.emptyDir || 'ephemeral' in volume)
        ? [{tone: 'warn', text: `The data in the temporary volumes of pod ${name} is lost.`}] : [];
    default:
      return [];
  }
}

async function claimsDeletedWith(kind: Kind, object: KubeObject, read: Read): Promise<Claim[] | undefined> {
  const {name, namespace, uid} = object.metadata;
  if (idOf(kind) === 'persistentvolumeclaims') {
    // It may have been bound since the editor read it.
    const seen = object as Claim;
    return [seen.spec?.volumeName ? seen : await read<Claim>(CLAIMS, namespace, name) ?? seen];
  }
  const isNamespace = idOf(kind) === 'namespaces';
  if (!isNamespace && !namespace) {
    return [];
  }
  const list = await read<{items: Claim[] | null}>(CLAIMS, isNamespace ? name : namespace);
  // The controller of a StatefulSet may not have set the owners yet.
  const prefixes = deletedTemplates(kind, object).map(template => `${template.metadata.name}-${name}`);
  return list && (list.items ?? []).filter(({metadata}) => isNamespace
    || metadata.ownerReferences?.some(owner => owner.uid === uid)
    || prefixes.includes(/^(.*)-\d+$/.exec(metadata.name)?.[1] ?? ''));
}

function deletedTemplates(kind: Kind, object: KubeObject): KubeObject[] {
  const {spec} = object as StatefulSet;
  return idOf(kind) === 'statefulsets.apps' && spec?.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete'
    ? spec.volumeClaimTemplates ?? [] : [];
}

function unknownClaims(kind: Kind, object: KubeObject): Loss[] {
  const text = `The claims of ${kind.kind} ${object.metadata.name} are deleted with it. They cannot be listed, `
    + 'so assume that their data is lost.';
  return idOf(kind) === 'namespaces' || deletedTemplates(kind, object).length > 0 ? [{tone: 'bad', text}] : [];
}

async function lossOfClaim({metadata: claim, spec = {}}: Claim, read: Read): Promise<Loss> {
  const {volumeName, storageClassName} = spec;
  const name = `${claim.namespace}/${claim.name}`;
  if (!volumeName) {
    return {tone: 'neutral', text: `Claim ${name} has no volume yet, and so no data to lose.`};
  }
  const data = `The data of claim ${name}`;
  const policy = (await read<PersistentVolume>(VOLUMES, undefined, volumeName))?.spec?.persistentVolumeReclaimPolicy;
  if (policy === 'Retain') {
    return {tone: 'neutral', text: `${data} stays in volume ${volumeName}, whose reclaim policy is Retain. `
      + 'A new claim does not get that volume until an administrator removes its claimRef.'};
  }
  if (policy) {
    return {tone: 'bad', claim, text: `${data} is deleted, because its volume has the reclaim policy ${policy}.`};
  }
  // The class is only a hint: a volume's policy can be changed, and one that was created by hand has its own.
  const usual = storageClassName
    && (await read<{reclaimPolicy?: string}>(CLASSES, undefined, storageClassName))?.reclaimPolicy;
  return {tone: 'bad', claim, text: usual
    ? `${data} is probably ${usual === 'Retain' ? 'kept' : 'deleted'}: its class ${storageClassName} has the reclaim `
      + `policy ${usual}. The policy of its volume decides, but cannot be read.`
    : `${data} may be deleted: its reclaim policy cannot be read, and the usual one is Delete.`};
}

function lossOfVolume({metadata: {name}, spec, status}: PersistentVolume): Loss {
  const policy = spec?.persistentVolumeReclaimPolicy;
  const claim = status?.phase === 'Bound' ? spec?.claimRef : undefined;
  const when = claim ? ` once claim ${claim.namespace}/${claim.name} is gone` : '';
  return policy === 'Retain'
    ? {tone: 'neutral', text: `The data of volume ${name} stays on its storage, but the cluster forgets it${when}.`}
    : {tone: 'bad', claim, text: `The data of volume ${name} is lost${when}: its reclaim policy is ${policy}.`};
}
