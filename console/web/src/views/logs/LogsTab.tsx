import './logs.css';
import type {JSX} from 'preact';
import {useCallback, useEffect, useMemo} from 'preact/hooks';
import {useLiveList} from '../../api/live';
import {core} from '../../api/paths';
import type {KubeObject} from '../../api/types';
import {useParameter} from '../../app/location';
import {count} from '../../ui/format';
import {useShared} from '../../ui/state';
import {Async, Empty, Loading, Notice} from '../../ui/states';
import type {Pod} from '../object/fields';
import type {ObjectTabProps} from '../object/props';
import {Choice, Switch, useSwitch} from './controls';
import type {Line, Origin} from './line';
import {MAX_LINES} from './LineBuffer';
import {LogFeed, MAX_SOURCES} from './LogFeed';
import {LogLines} from './LogLines';
import {containersOf} from './pods';
import {podSelector} from './selector';
import {sourcesOf} from './sources';

export default function LogsTab({object}: ObjectTabProps): JSX.Element {
  const labelSelector = podSelector(object);
  const selected = useLiveList<Pod>(labelSelector ? core('pods') : undefined,
    {namespace: object.metadata.namespace, labelSelector});
  return <Async of={labelSelector ? selected : {data: [object as Pod]}}>
    {pods => <Logs owner={object} pods={pods} isWorkload={Boolean(labelSelector)} />}
  </Async>;
}

function Logs({owner, pods, isWorkload}: {owner: KubeObject; pods: Pod[]; isWorkload: boolean}): JSX.Element {
  const {name, namespace} = owner.metadata;
  const [pod] = useParameter('pod');
  const [container] = useParameter('container');
  const [filter, setFilter] = useParameter('filter');
  const [previous, wraps, showsTimes] = [useSwitch('previous'), useSwitch('wrap'), useSwitch('timestamps')];
  const containers = [...new Set(pods.flatMap(containersOf).map(each => each.name))];
  const sources = sourcesOf(pods.filter(({metadata}) => !pod || metadata.name === pod), container, previous);

  const feed = useMemo(() => new LogFeed(namespace, previous), [namespace, pod, container, previous]);
  useEffect(() => feed.update(sources), [feed, JSON.stringify(sources)]);
  useEffect(() => () => feed.update([]), [feed]);
  const all = useShared(feed.buffer.lines);
  const {isLoading, errors: [failed, ...otherErrors]} = useShared(feed.progress);
  const lines = useMemo(() => all.filter(({text}) => text.toLowerCase().includes(filter.toLowerCase())), [all, filter]);

  const [namesPods, namesContainers] = [isWorkload && !pod, containers.length > 1 && !container];
  const label = useCallback((origin: Origin): string =>
    [namesPods && origin.pod, namesContainers && origin.container].filter(Boolean).join('/'),
  [namesPods, namesContainers]);

  function placeholder(): JSX.Element {
    if (all.length) {
      return <Empty title="No line matches the filter" />;
    }
    if (sources.length) {
      return isLoading ? <Loading /> : <div class="log-silence"><Empty title="No output yet" /></div>;
    }
    return previous ? <Empty title="No previous instance">No container has restarted.</Empty>
      : <Empty title="No container has started">Its output will appear here when one does.</Empty>;
  }

  return <div class="stack logs">
    <div class="row">
      <input type="search" aria-label="Filter" placeholder="Filter lines" value={filter}
        onInput={event => setFilter(event.currentTarget.value)} />
      {isWorkload && <Choice name="pod" label="Pod" all="All pods" values={pods.map(each => each.metadata.name)} />}
      {(containers.length > 1 || container) &&
        <Choice name="container" label="Container" all="All containers" values={containers} />}
      <Switch name="previous" label="Previous instance" />
      <Switch name="timestamps" label="Timestamps" />
      <Switch name="wrap" label="Wrap" />
      <button disabled={!lines.length} onClick={() => download(`${name}.log`, lines)}>Download</button>
    </div>
    {sources.length > MAX_SOURCES && <Notice tone="info">
      Only {MAX_SOURCES} of {sources.length} containers are shown. Choose a pod or a container to see the others.
    </Notice>}
    {failed && <Notice tone="bad" title={`Cannot read the log of ${failed.origin.pod}/${failed.origin.container}`
      + (otherErrors.length ? ` and ${count(otherErrors.length, 'other container')}` : '')}>
      {failed.error.message}
    </Notice>}
    <LogLines key={[pod, container, previous, filter].join('/')} {...{lines, wraps, showsTimes, label}}>
      {placeholder()}
    </LogLines>
    <p class="muted small number">
      {filter && `${lines.length.toLocaleString('en')} of `}{count(all.length, 'line')} from{' '}
      {count(Math.min(sources.length, MAX_SOURCES), 'container')}. This page keeps at most {count(MAX_LINES, 'line')}.
    </p>
  </div>;
}

function download(name: string, lines: Line[]): void {
  const parts = lines.map(({time, origin, text}) => `${time} ${origin.pod}/${origin.container} ${text}\n`);
  const href = URL.createObjectURL(new Blob(parts, {type: 'text/plain'}));
  Object.assign(document.createElement('a'), {href, download: name}).click();
  URL.revokeObjectURL(href);
}
