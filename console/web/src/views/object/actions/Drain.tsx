import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {useLifetime, useLoad} from '../../../api/load';
import {Confirm} from '../../../ui/Confirm';
import {count} from '../../../ui/format';
import {Badge} from '../../../ui/layout';
import {Async, type Tone} from '../../../ui/states';
import {toast} from '../../../ui/toasts';
import {isReady, type Node} from '../fields';
import type {DialogProps} from '../props';
import {evictAll, lossesOf, podsOn, stays, type Progress} from './eviction';
import {ObjectName} from './ObjectName';
import {patch} from './patch';

const TONES: Record<Progress['state'], Tone> =
  {Waiting: 'neutral', Blocked: 'warn', Terminating: 'info', Evicted: 'good'};

/** The browser performs the drain, so it stops when the dialog closes. */
export default function Drain({kind, object, onClose}: DialogProps): JSX.Element {
  const {name} = object.metadata;
  const [failures, setFailures] = useState(0);
  const loaded = useLoad(signal => podsOn(name, signal), [failures]);
  const [accepts, setAccepts] = useState(false);
  const [progress, setProgress] = useState<Progress[]>();
  const lifetime = useLifetime();
  const evicted = loaded.data?.filter(pod => !stays(pod)) ?? [];
  const lossy = evicted.filter(pod => lossesOf(pod).length > 0);

  async function confirm(): Promise<void> {
    await patch(kind, object, {type: 'merge', body: {spec: {unschedulable: true}}});
    setProgress(evicted.map(pod => ({pod, state: 'Waiting'})));
    try {
      await evictAll(name, evicted, lifetime, setProgress);
      toast(`Drained ${name}`);
    } catch (cause) {
      if (lifetime.aborted) {
        return toast(`Stopped draining ${name}. It stays cordoned.`, 'warn');
      }
      setProgress(undefined);
      setAccepts(false);
      setFailures(failures + 1);
      throw cause;
    }
  }

  return <Confirm title={`Drain Node ${name}?`} verb="Drain" danger wide
    disabled={!loaded.data || (lossy.length > 0 && !accepts)} onConfirm={confirm} onClose={onClose}>
    {progress ? <Running progress={progress} /> : <Async of={loaded}>{pods => <>
      <p>This cordons the node, and evicts {count(evicted.length, 'pod')} as disruption budgets allow.
        {pods.length > evicted.length && ` It skips ${count(pods.length - evicted.length, 'DaemonSet or mirror pod')}.`}
      </p>
      {evicted.length > 0 && <ul class="action-list">
        {[...new Set([...lossy, ...evicted])].map(pod => <li key={pod.metadata.uid} class="row">
          <ObjectName object={pod} />{lossesOf(pod).map(loss => <Badge key={loss} tone="warn">{loss}</Badge>)}
        </li>)}
      </ul>}
      {lossy.length > 0 && <label class="row">
        <input type="checkbox" checked={accepts} onChange={event => setAccepts(event.currentTarget.checked)} />
        Also evict the {count(lossy.length, 'pod')} with a warning
      </label>}
    </>}</Async>}
    {!isReady(object as Node) &&
      <p class="muted">The node is not ready. Its pods may stay in Terminating until it is back.</p>}
  </Confirm>;
}

function Running({progress}: {progress: Progress[]}): JSX.Element {
  const done = progress.filter(({state}) => state === 'Evicted').length;
  return <>
    <p role="status">Evicted {done} of {count(progress.length, 'pod')}. The drain stops if you leave this dialog.</p>
    <progress class="action-progress" aria-label="Evicted pods" max={progress.length || 1} value={done} />
    <ul class="action-list">{progress.map(({pod, state, message}) => <li key={pod.metadata.uid} class="row">
      <ObjectName object={pod} />
      {message && <span class="muted small">{message}</span>}
      <Badge tone={TONES[state]}>{state}</Badge>
    </li>)}</ul>
  </>;
}
