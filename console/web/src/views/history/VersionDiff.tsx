import type {JSX} from 'preact';
import {useLoad} from '../../api/load';
import type {Change, KubeObject} from '../../api/types';
import {CodeEditor} from '../../editor/CodeEditor';
import {toYaml} from '../../editor/yaml';
import {Async} from '../../ui/states';
import {MANAGED_FIELDS, without} from '../yaml/fields';
import {ObjectDiff} from '../yaml/ObjectDiff';
import {isSecret, masked} from '../yaml/secrets';
import {objectKey} from './change';
import {objectAt} from './queries';

/** The differences between two versions. Without `from`, all of `to` is new. */
export function VersionDiff({from, to}: {from?: Change; to: Change}): JSX.Element {
  const sides = useLoad(async signal => {
    const content = async (version?: Change): Promise<KubeObject | undefined> =>
      version && version.operation !== 'delete' ? objectAt(version, signal) : undefined;
    const isWholeDeletion = !from && to.operation === 'delete';
    return Promise.all([isWholeDeletion ? objectAt(to, signal) : content(from), content(to)]);
  }, [objectKey(to), from?.revision, to.revision]);
  return <>
    {!from && (to.operation === 'update' || to.operation === 'existing') &&
      <p class="muted small">The history has no earlier version, so this is the whole object.</p>}
    <Async of={sides}>{([before, after]) => <ObjectDiff before={before} after={after} />}</Async>
  </>;
}

export function VersionContent({version}: {version: Change}): JSX.Element {
  const loaded = useLoad(signal => objectAt(version, signal), [objectKey(version), version.revision]);
  return <Async of={loaded}>{object => <CodeEditor label={`${version.kind} ${version.name}`}
    value={toYaml(without(isSecret(object) ? masked(object) : object, [MANAGED_FIELDS]))} />}</Async>;
}

/** The version that a change replaced, among versions that are sorted newest first. */
export function predecessor(versions: Change[], {revision}: Change): Change | undefined {
  return versions.find(each => BigInt(each.revision) < BigInt(revision));
}
