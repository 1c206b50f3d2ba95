import '@xterm/xterm/css/xterm.css';
import './terminal.css';
import type {JSX} from 'preact';
import {useEffect, useRef, useState} from 'preact/hooks';
import {useParameter} from '../../app/location';
import {Badge} from '../../ui/layout';
import {Empty, Notice} from '../../ui/states';
import {containersOf, type Pod} from '../logs/pods';
import type {ObjectTabProps} from '../object/tabs';
import type {Ending} from './Exec';
import {openScreen} from './screen';

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

export default function TerminalTab({object}: ObjectTabProps): JSX.Element {
  const {name: pod, namespace, uid, annotations} = object.metadata;
  const running = containersOf(object as Pod).filter(({state}) => state?.running).map(({name}) => name);
  const [chosen, choose] = useParameter('container');
  // The default is kept, so that an open shell is not replaced when another container starts or exits.
  const preferred = useRef<string | undefined>(undefined);
  preferred.current ??= running.find(name => name === annotations?.[DEFAULT_CONTAINER]) ?? running[0];
  const container = chosen || preferred.current;
  const [attempt, setAttempt] = useState(0);
  const [state, setState] = useState<'connecting' | 'open' | Ending>('connecting');
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    setState('connecting');
    if (element.current && container) {
      return openScreen(element.current, {namespace, pod, container}, setState);
    }
  }, [uid, container, attempt]);

  if (!container) {
    return <Empty title="No container is running">The terminal opens when one starts.</Empty>;
  }
  const ending = typeof state === 'string' ? undefined : state;
  return <div class="stack shell-session">
    <div class="row">
      <select aria-label="Container" value={container} onChange={event => choose(event.currentTarget.value)}>
        {[...new Set([...running, container])].map(name => <option key={name} value={name}>{name}</option>)}
      </select>
      {ending ? <button class="primary" onClick={() => setAttempt(attempt + 1)}>New shell</button>
        : <Badge tone={state === 'open' ? 'good' : 'neutral'}>{state === 'open' ? 'Connected' : 'Connecting…'}</Badge>}
      <span class="muted small">Press <kbd>Shift</kbd>+<kbd>Tab</kbd> to leave the terminal.</span>
    </div>
    {ending && <Notice tone={ending.tone} title={ending.title}>{ending.detail}</Notice>}
    <section class="card" aria-label="Terminal"><div ref={element} /></section>
  </div>;
}
