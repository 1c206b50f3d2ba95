// Which ConfigMaps, Secrets, claims and service accounts an object names.
import {idOf, templateOf, type Pod, type PodSpec, type Reference, type Volume, type Workload} from '../fields';
import type {ObjectTabProps} from '../props';

export interface Use {
  kind: string;
  name: string;
  /** Such as "volume data". */
  as: string;
}

export interface Account {
  secrets?: Reference[];
  imagePullSecrets?: Reference[];
  automountServiceAccountToken?: boolean;
}

/** Of a pod or a workload. */
export function podSpecOf({kind, object}: ObjectTabProps): PodSpec {
  return (idOf(kind) === 'pods' ? object as Pod : templateOf(object as Workload))?.spec ?? {};
}

export function usesOf(owner: ObjectTabProps): Use[] {
  if (owner.kind.kind === 'Ingress') {
    const {tls = []} = (owner.object.spec ?? {}) as {tls?: {secretName?: string}[]};
    return tls.flatMap(({secretName}) => named('Secret', secretName, 'TLS certificate'));
  }
  if (owner.kind.kind === 'ServiceAccount') {
    const {secrets = [], imagePullSecrets} = owner.object as Account;
    return [...secrets.flatMap(({name}) => named('Secret', name, 'listed secret')), ...pullSecrets(imagePullSecrets)];
  }
  const spec = podSpecOf(owner);
  const containers = [spec.initContainers, spec.containers, spec.ephemeralContainers].flatMap(each => each ?? []);
  return [
    ...containers.flatMap(({envFrom = []}) => envFrom)
      .flatMap(({configMapRef, secretRef}) => either(configMapRef, secretRef, 'environment')),
    ...containers.flatMap(({env = []}) => env)
      .flatMap(({name, valueFrom}) => either(valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef, `variable ${name}`)),
    ...(spec.volumes ?? []).flatMap(volume => sourcesOf(volume, owner)),
    ...pullSecrets(spec.imagePullSecrets),
    ...named('ServiceAccount', spec.serviceAccountName || 'default', 'service account'),
  ];
}

export function sourcesOf(volume: Volume, {kind, object}: ObjectTabProps): Use[] {
  const as = `volume ${volume.name}`;
  const claim = volume.ephemeral && idOf(kind) === 'pods'
    ? `${object.metadata.name}-${volume.name}` : volume.persistentVolumeClaim?.claimName;
  return [
    ...either(volume.configMap, volume.csi?.nodePublishSecretRef, as),
    ...named('Secret', (volume.secret ?? volume.azureFile)?.secretName, as),
    ...named('PersistentVolumeClaim', claim, as),
    ...(volume.projected?.sources ?? []).flatMap(({configMap, secret}) => either(configMap, secret, as)),
  ];
}

/** A StatefulSet uses a claim of its templates again when it is scaled up, so the ordinal does not matter. */
export function templateUses({object}: ObjectTabProps, claim: string): Use[] {
  return ((object as Workload).spec?.volumeClaimTemplates ?? []).map(({metadata}) => metadata.name)
    .filter(name => /^(.*)-\d+$/.exec(claim)?.[1] === `${name}-${object.metadata.name}`)
    .flatMap(name => named('PersistentVolumeClaim', claim, `claim template ${name}`));
}

function pullSecrets(secrets: Reference[] = []): Use[] {
  return secrets.flatMap(({name}) => named('Secret', name, 'pull secret'));
}

function either(configMap: Reference | undefined, secret: Reference | undefined, as: string): Use[] {
  return [...named('ConfigMap', configMap?.name, as), ...named('Secret', secret?.name, as)];
}

function named(kind: string, name: string | undefined, as: string): Use[] {
  return name ? [{kind, name, as}] : [];
}
