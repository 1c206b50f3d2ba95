import type {JSX} from 'preact';
import {Notice} from '../../ui/states';
import type {Bytes} from './bytes';

export function isKubernetesKey(key: Bytes): boolean {
  return key.startsWith('/registry/') || key.startsWith('/keelson/history/') || key === 'compact_rev_key';
}

export function KubernetesWarning({accepted, onAccept}: {accepted: boolean; onAccept: (accepted: boolean) => void})
  : JSX.Element {
  return <Notice tone="bad" title="This changes the data of Kubernetes directly">
    <p>It bypasses validation, admission, finalizers and the object history. A mistake can make a whole resource
      unreadable or break the cluster. Change the object through the Kubernetes API if you can.</p>
    <label class="store-accept">
      <input type="checkbox" checked={accepted} onChange={event => onAccept(event.currentTarget.checked)} />
      I understand the risk
    </label>
  </Notice>;
}
