import type {JSX} from 'preact';
import type {KubeObject} from '../../../api/types';

export function ObjectName({object: {metadata: {namespace, name}}}: {object: KubeObject}): JSX.Element {
  return <span class="grow">{namespace && <span class="muted">{namespace}/</span>}{name}</span>;
}
