import '@xterm/xterm/css/xterm.css';
import './terminal.css';
import type {JSX} from 'preact';
import {useEffect, useLayoutEffect, useRef, useState} from 'preact/hooks';
import {unfinished} from '../../app/leaving';
import {useParameter} from '../../app/location';
import {Badge} from '../../ui/layout';
import {Empty, Notice} from '../../ui/states';
import {containersOf} from '../logs/pods';
import type {Pod} from '../object/fields';
import type {ObjectTabProps} from '../object/props';
import type {Ending} from './Exec';
import {openScreen} from './screen';

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/** Only a click starts a shell: neither a link does, nor a new pod of the same name. */
export default function TerminalTab({object}: ObjectTabProps): JSX.Element {
  return <Terminal key={object.metadata.uid} object={object as Pod} />;
}

function Terminal({object}: {object: Pod}): JSX.Element {
  const {name: pod, namespace, annotations} = object.metadata;
  const running = containersOf(object).filter(({state}) => state?.running).map(({name}) => name);
  const [chosen, choose] = useParameter('container');
  const [shell, setShell] = useState<{container: string}>();
  // A shell keeps its container when another tab changes the URL, or another container starts.
  const container = shell?.container
    ?? (chosen || running.find(name => name === annotations?.[DEFAULT_CONTAINER]) || running[0]);
  const [state, setState] = useState<'connecting' | 'open' | Ending>('connecting');
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    setState('connecting');
    if (element.current && shell) {
      return openScreen(element.current, {namespace, pod, ...shell}, setState);
    }
  }, [shell]);
  const isOpen = shell !== undefined && state === 'open';
  useLayoutEffect(() => {
    if (isOpen) {
      const work = {loss: `The shell in ${pod} will be closed.`};
      unfinished.add(work);
      return () => void unfinished.delete(work);
    }
  }, [isOpen]);

  function switchTo(select: HTMLSelectElement): void {
    if (isOpen && !confirm(`Close the shell in the container ${shell.container}?`)) {
      select.value = shell.container;
    } else {
      setShell(undefined);
      choose(select.value);
    }
  }

  if (!container) {
    return <Empty title="No container is running">You can open a shell when one starts.</Empty>;
  }
  const ending = !shell || typeof state === 'string' ? undefined : state;
  return <div class="stack shell-session">
    <div class="row">
      <select aria-label="Container" value={container} onChange={event => switchTo(event.currentTarget)}>
        {[...new Set([...running, container])].map(name => <option key={name} value={name}>{name}</option>)}
      </select>
      {ending || !shell
        ? <button class="primary" onClick={() => setShell({container})}>{shell ? 'New' : 'Open'} shell</button>
        : <Badge tone={state === 'open' ? 'good' : 'neutral'}>{state === 'open' ? 'Connected' : 'Connecting…'}</Badge>}
      {shell && <span class="muted small">Press <kbd>Shift</kbd>+<kbd>Tab</kbd> to leave the terminal.</span>}
    </div>
    {ending && <Notice tone={ending.tone} title={ending.title}>{ending.detail}</Notice>}
    {shell ? <section class="card" aria-label="Terminal"><div ref={element} /></section>
      : <Empty title="No shell is open">A shell runs your commands in the container {container}.</Empty>}
  </div>;
}
