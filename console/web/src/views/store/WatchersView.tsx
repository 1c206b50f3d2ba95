import type {JSX} from 'preact';
import {useLoad} from '../../api/load';
import {count} from '../../ui/format';
import {Badge, Card} from '../../ui/layout';
import {Async, Empty} from '../../ui/states';
import {call, decodeRange, type EncodedRange} from './api';
import {describe} from './ranges';

interface Watchers {
  revision: string;
  count: number;
  watchers: (EncodedRange & {startRevision: string; revision: string; client: string})[];
}

const PERIOD = 3000;

/** The v3 watchers of the member that serves the page. */
export function WatchersView(): JSX.Element {
  const loaded = useLoad(signal => call<Watchers>('read/watchers', {}, signal), [], PERIOD);
  return <Async of={loaded}>{({revision, count: total, watchers}) =>
    <Card title={`${count(total, 'watcher')} on this member`} flush
      actions={total > watchers.length && <span class="muted">{watchers.length} are shown, lagging ones first</span>}>
      {total === 0 ? <Empty title="No watchers">Clients of other members are listed there.</Empty>
        : <div class="scroll"><table>
          <thead><tr><th>Keys</th><th>State</th><th>Revision</th><th>Started at</th><th>Client</th></tr></thead>
          <tbody>{watchers.map(watcher => {
            const lag = Number(BigInt(revision) - BigInt(watcher.revision));
            return <tr>
              <td class="store-key">{describe(decodeRange(watcher))}</td>
              <td>{lag ? <Badge tone="warn">{count(lag, 'revision')} behind</Badge>
                : <Badge tone="good">Current</Badge>}</td>
              <td class="number">{watcher.revision}</td>
              <td class="number muted">{watcher.startRevision === '0' ? 'newest' : watcher.startRevision}</td>
              <td>{watcher.client || <span class="muted">unknown</span>}</td>
            </tr>;
          })}</tbody>
        </table></div>}
    </Card>}
  </Async>;
}
