import type {JSX} from 'preact';
import {ApiError} from '../../api/http';
import {toYaml} from '../../editor/yaml';
import {Failure, Notice} from '../../ui/states';
import {causesOf} from './rejections';
import {isSecret} from './secrets';
import type {Collision} from './update';

export function Warnings({warnings}: {warnings: string[]}): JSX.Element | null {
  return warnings.length === 0 ? null : <Notice tone="warn" title="Warnings">
    <ul class="review-list">{warnings.map(warning => <li>{warning}</li>)}</ul>
  </Notice>;
}

/** Why a write failed, with one line for each invalid field. */
export function Rejection({error}: {error: Error}): JSX.Element {
  if (!(error instanceof ApiError) || ![400, 409, 422].includes(error.status)) {
    return <Failure error={error} />;
  }
  return <Notice tone="bad" title="The server rejects the object"><Reasons error={error} /></Notice>;
}

export function Reasons({error}: {error: Error}): JSX.Element {
  const causes = causesOf(error);
  return causes.length === 0 ? <Message text={error.message} /> : <ul class="review-list">
    {causes.map(({field, message = ''}) => <li><code>{field}</code> <Message text={message} /></li>)}
  </ul>;
}

/** What follows the first line is usually a diff, which needs its line breaks and indentation. */
function Message({text}: {text: string}): JSX.Element {
  const [first = '', ...rest] = text.trimEnd().split('\n');
  const words = first.replaceAll(',`', ', `').split(/`([^`]+)`/)
    .map((part, index) => index % 2 ? <code>{part}</code> : part);
  return <>{words}{rest.length > 0 && <pre class="refusal-details" tabIndex={0}>{rest.join('\n')}</pre>}</>;
}

export function Conflicts({collision, onKeep}: {collision: Collision; onKeep: () => void}): JSX.Element {
  const shown = (field: string, value: unknown): string => value === undefined ? '(removed)'
    : isSecret(collision.live) && !/^metadata\.(uid|labels)/.test(field) ? '(hidden)' : toYaml(value).trimEnd();
  const isRecreated = collision.conflicts[0]?.field === 'metadata.uid';
  return <Notice tone="bad" title={isRecreated
    ? 'The object was deleted and created again while you were editing'
    : 'Somebody else changed the same fields while you were editing'}>
    <div class="stack">
      <p>Nothing has been written. Discard your changes, or keep your values and review them again.</p>
      <table class="conflicts">
        <thead><tr><th>Field</th><th>Current value</th><th>Your value</th></tr></thead>
        <tbody>{collision.conflicts.map(({field, theirs, mine}) =>
          <tr><td>{field}</td><td>{shown(field, theirs)}</td><td>{shown(field, mine)}</td></tr>)}</tbody>
      </table>
      <div><button onClick={onKeep}>Keep my values</button></div>
    </div>
  </Notice>;
}
