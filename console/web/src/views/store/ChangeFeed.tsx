import type {JSX} from 'preact';
import {Badge, Card} from '../../ui/layout';
import {Empty, Failure} from '../../ui/states';
import type {Changes} from './changes';

/** The changes since the page was opened. `position` names what counts them. */
export function ChangeFeed({changes, position}: {changes: Changes; position: string}): JSX.Element {
  const {recent, live, error} = changes;
  const state = <Badge tone={live ? 'good' : 'neutral'}>{live ? 'Live' : 'Not connected'}</Badge>;
  return <Card title="Changes" actions={state} flush>
    {error && <Failure error={error} />}
    {recent.length === 0 && !error && <Empty title="No changes yet">They appear here as they happen.</Empty>}
    {recent.length > 0 && <div class="store-feed"><table>
      <thead><tr><th>{position}</th><th>Change</th><th>Key</th></tr></thead>
      <tbody>{recent.map(change => <tr key={`${change.position} ${change.key}`}>
        <td class="number">{change.position}</td>
        <td><Badge tone={change.removed ? 'bad' : change.action === 'create' ? 'good' : 'info'}>
          {change.action}
        </Badge></td>
        <td class="store-key"><a href={change.href}>{change.key}</a></td>
      </tr>)}</tbody>
    </table></div>}
  </Card>;
}
