import type {ComponentChildren, JSX} from 'preact';
import {useState} from 'preact/hooks';
import type {Change} from '../../api/types';
import {objectLink} from '../../app/links';
import {useNamespace} from '../../app/location';
import {Icon} from '../../ui/Icon';
import {Author, When} from './change';

export interface Credit {
  change: Change;
  /** Followed by "by" and the user. */
  verb?: string;
}

interface Props {
  change: Change;
  badge: ComponentChildren;
  /** Who did what, if that is not the author of this version. Null if it is unknown. */
  credit?: Credit | null;
  action?: ComponentChildren;
  /** Rendered only while the row is expanded. */
  children: ComponentChildren;
}

/** One version of an object in a list of many objects. Its name links to that version in the object's history. */
export function ChangeRow({change, badge, credit = {change}, action, children}: Props): JSX.Element {
  const {kind, namespace, name, revision} = change;
  const [isOpen, setOpen] = useState(false);
  const showsNamespace = useNamespace() === '' && namespace !== '';
  return <li>
    <div class="change">
      <button class="quiet" aria-expanded={isOpen} aria-label={`Differences of ${kind} ${name}`}
        onClick={() => setOpen(!isOpen)}><Icon name={isOpen ? 'down' : 'right'} /></button>
      <span>{badge}</span>
      <span class="change-object">
        <span class="muted">{kind} </span>
        <a href={objectLink(change, namespace, name, {tab: 'history', to: revision})}>
          {showsNamespace && `${namespace}/`}{name}
        </a>
      </span>
      <span class="change-author">
        {credit?.verb && credit.change.user && <span class="muted">{credit.verb} by </span>}
        {credit && <Author change={credit.change} />}
      </span>
      <span class="change-time muted small">{credit && <When change={credit.change} />}</span>
      {action && <span class="change-action">{action}</span>}
    </div>
    {isOpen && <div class="stack change-details">{children}</div>}
  </li>;
}
